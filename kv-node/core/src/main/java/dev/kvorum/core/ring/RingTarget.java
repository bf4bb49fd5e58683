package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Where a ring change leads.
 *
 * @param table for each shard its replicas, the preferred home (write coordinator) first
 */
public record RingTarget(Weights nodes, List<List<NodeId>> table) {

    /** Stands for the target while no change is running. */
    public static final RingTarget NONE = new RingTarget(new Weights(new TreeMap<>()), List.of());

    public RingTarget {
        table = table.stream().map(List::copyOf).toList();
        for (List<NodeId> replicas : table) {
            boolean fits = replicas.stream().filter(nodes::has).distinct().count() == replicas.size();
            Checks.require(fits, "a replica set", replicas, "name distinct nodes of the target");
        }
    }

    /** How many replicas of these rows are not yet read at the nodes where they belong. */
    public int movesFrom(List<Row> rows) {
        int moves = 0;
        for (int shard = 0; shard < table.size(); shard++) {
            moves += missingIn(rows.get(shard).readSet(), table.get(shard)).size();
        }
        return moves;
    }

    /**
     * The moves of which any one may come next for this shard. Replicas that have lost their data go first. Of the
     * rest, only those moves are offered that keep the shard in the most zones.
     */
    public List<Move> nextMoves(Row row, Function<NodeId, String> zones, long bytesPerSecond) {
        List<NodeId> wanted = table.get(row.shard());
        List<NodeId> sources = missingIn(wanted, row.readSet());
        List<NodeId> empty = missingIn(row.complete(), sources);
        TreeMap<Integer, List<Move>> byZones = new TreeMap<>();
        for (NodeId source : empty.isEmpty() ? sources : empty) {
            for (NodeId target : missingIn(row.readSet(), wanted)) {
                TreeSet<String> after = new TreeSet<>();
                row.readSet().forEach(node -> after.add(zones.apply(node.equals(source) ? target : node)));
                byZones.computeIfAbsent(after.size(), first -> new ArrayList<>())
                        .add(new Move(source, target, Move.Stage.COPYING, bytesPerSecond));
            }
        }
        return byZones.isEmpty() ? List.of() : byZones.lastEntry().getValue();
    }

    private static List<NodeId> missingIn(List<NodeId> present, List<NodeId> nodes) {
        List<NodeId> missing = new ArrayList<>(nodes);
        missing.removeAll(present);
        return missing;
    }

    public static RingTarget read(WireReader in) {
        Weights nodes = Weights.read(in);
        List<NodeId> ids = List.copyOf(nodes.byNode().keySet());
        return new RingTarget(
                nodes,
                Bootstrap.readList(
                        in,
                        1,
                        set -> Bootstrap.readList(set, 1, replica -> {
                            long position = replica.getVar();
                            Checks.requireRange("replica", position, 0, ids.size() - 1L);
                            return ids.get((int) position);
                        })));
    }

    /** Each replica is written as its position among the nodes, so that the largest table fits into a log entry. */
    public void write(WireWriter out) {
        nodes.write(out);
        List<NodeId> ids = List.copyOf(nodes.byNode().keySet());
        out.putVar(table.size());
        for (List<NodeId> replicas : table) {
            out.putVar(replicas.size());
            replicas.forEach(replica -> out.putVar(Collections.binarySearch(ids, replica)));
        }
    }
}
