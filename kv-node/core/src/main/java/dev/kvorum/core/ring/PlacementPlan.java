package dev.kvorum.core.ring;

import java.util.List;

/**
 * The table of replicas that {@link Placement} decided on, with proof that no other table needs fewer moves.
 *
 * @param table for each shard its replicas. The first one is the preferred home
 * @param moves how many (shard, node) pairs of the table were not there before
 * @param lowerBound the fewest moves that any table under the same rules needs. Placement is solved as a minimum-cost
 *     flow, and this bound comes from the dual problem, not from the table
 * @param homeMoves how many shards get another first replica than before
 * @param homeLowerBound the fewest such changes that any equally balanced ordering of these replica sets needs
 * @param warnings where zones or nodes are too few or too unequal to spread replicas evenly over the zones and in
 *     proportion to each node's configured weight
 */
public record PlacementPlan(
        List<List<NodeId>> table,
        int moves,
        int lowerBound,
        int homeMoves,
        int homeLowerBound,
        List<Warning> warnings) {

    public PlacementPlan {
        table = table.stream().map(List::copyOf).toList();
        warnings = List.copyOf(warnings);
    }

    /** Something that the plan could not achieve, with a message for people. */
    public sealed interface Warning {

        /**
         * Says in words which goal the placement of replicas misses, and how to change the nodes or zones to meet it.
         */
        String message();
    }

    /** A zone gets less than its weight asks for, because a shard may have only so many replicas in it. */
    public record ZoneFull(String zone, long byWeight, long held) implements Warning {
        @Override
        public String message() {
            return "zone " + zone + " should hold " + byWeight + " replicas by weight but may hold only " + held
                    + "; make the zones more equal or add zones";
        }
    }

    /** A node gets less than its weight asks for, because it already holds every shard. */
    public record NodeFull(String node, long byWeight, long held) implements Warning {
        @Override
        public String message() {
            return "node " + node + " should hold " + byWeight + " replicas by weight but there are only " + held
                    + " shards; lower its weight or add nodes";
        }
    }

    /** More replicas of a shard share a zone than an even spread would need, because some zones have too few nodes. */
    public record ZonesTooSmall(int together, int evenly) implements Warning {
        @Override
        public String message() {
            return "up to " + together + " replicas of a shard share a zone, not " + evenly
                    + ", because the other zones have too few nodes; add nodes there";
        }
    }
}
