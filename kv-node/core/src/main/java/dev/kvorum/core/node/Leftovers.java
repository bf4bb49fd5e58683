package dev.kvorum.core.node;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.rebalance.Strays;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * How a node's data differ from the ring of a recovered cluster. A recovery by force goes on from one node's state, so
 * it forgets the moves that this node had missed. Their targets still hold shards, and their sources have deleted some.
 *
 * @param strays the shards whose data the node may hold without being meant to, for {@link Strays}
 * @param gaps the numbers of the shards for which the ring counts the node as complete, although it is not
 */
public record Leftovers(List<SlotRange> strays, List<Integer> gaps) {

    /**
     * What a node's disk says about the time before the recovery.
     *
     * @param states the last state of each earlier generation with which the data have not been compared yet
     * @param strays those of an earlier recovery that the node has not deleted yet
     */
    public record Past(List<AuthorityState> states, List<SlotRange> strays) {

        public static final Past NONE = new Past(List.of(), List.of());

        private BitSet slots(Predicate<Row> chosen) {
            BitSet slots = new BitSet();
            for (AuthorityState state : states) {
                Ring ring = state.ring();
                state.rows().stream()
                        .filter(chosen)
                        .forEach(row -> slots.set(ring.firstSlot(row.shard()), ring.lastSlot(row.shard()) + 1));
            }
            return slots;
        }
    }

    /**
     * Compares the past with the first state that the node sees of the new generation. It compares slots, because a
     * split may be forgotten too. A shard whose barrier the node has passed is no gap: the node has served it in this
     * generation, with a release that did not compare.
     */
    public static Leftovers of(NodeId self, Past past, Ring ring, AuthorityState present) {
        BitSet held = past.slots(row -> row.entry().isReplica(self) || row.isLeftBy(self));
        past.strays().forEach(slots -> held.set(slots.first(), slots.end()));
        BitSet lacked = past.slots(row -> !row.isComplete(self));
        List<SlotRange> strays = new ArrayList<>();
        List<Integer> gaps = new ArrayList<>();
        for (ShardState shard : present.shards()) {
            SlotRange slots = SlotRange.of(ring, shard.shard());
            if (shard.row().isComplete(self)) {
                if (shard.awaited().contains(self) && overlap(lacked, slots)) {
                    gaps.add(shard.shard());
                }
            } else if (!shard.row().readSet().contains(self) && overlap(held, slots)) {
                strays.add(slots);
            }
        }
        return new Leftovers(strays, gaps);
    }

    private static boolean overlap(BitSet some, SlotRange slots) {
        return !some.get(slots.first(), slots.end()).isEmpty();
    }

    /**
     * The notes to write in one step: these strays in place of the former ones, and a horizon of 0 for each gap. With
     * its former horizon the node would refuse the values that it has deleted, when another node hands them back.
     */
    public List<Note> notes(Past past) {
        List<Note> notes = new ArrayList<>();
        past.strays().forEach(slots -> notes.add(Strays.note(slots).deleted()));
        strays.forEach(slots -> notes.add(Strays.note(slots)));
        gaps.forEach(shard -> notes.add(new Horizons().raise(shard, 0)));
        return notes;
    }
}
