package dev.kvorum.core.ring.change;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The placement of shards that a ring change shall reach.
 *
 * @param table for each shard its replicas, the preferred home first
 * @param busiest the shards that shall move before the others, in this order; empty below feature level 12
 */
public record RingTarget(Weights nodes, List<List<NodeId>> table, List<Integer> busiest) {

    /** An empty placeholder that is used while no ring change is running. */
    public static final RingTarget NONE = new RingTarget(new Weights(new TreeMap<>()), List.of());

    public RingTarget(Weights nodes, List<List<NodeId>> table) {
        this(nodes, table, List.of());
    }

    public RingTarget {
        busiest = List.copyOf(busiest);
        for (int shard : busiest) {
            Checks.requireRange("a busy shard", shard, 0, table.size() - 1L);
        }
        table = table.stream().map(List::copyOf).toList();
        for (List<NodeId> replicas : table) {
            boolean fits = replicas.stream().filter(nodes::has).distinct().count() == replicas.size();
            Checks.require(fits, "a replica set", replicas, "name distinct nodes of the target");
        }
    }

    /**
     * A copy in which the shards with more requests than the average move first. The others keep the order that ends
     * the change soonest.
     *
     * @param requests by shard
     */
    public RingTarget withLoad(long[] requests) {
        long average = Arrays.stream(requests).sum() / table.size();
        List<Integer> busy = IntStream.range(0, table.size())
                .filter(shard -> requests[shard] > average)
                .boxed()
                .sorted(Comparator.comparingLong(shard -> -requests[shard]))
                .toList();
        return new RingTarget(nodes, table, busy);
    }

    /**
     * How many replicas must still move to get from the present shards, {@code rows}, to this placement. A replica
     * counts as moved once reads go to its target.
     */
    public int movesFrom(List<Row> rows) {
        int moves = 0;
        for (int shard = 0; shard < table.size(); shard++) {
            moves += movesFrom(rows.get(shard));
        }
        return moves;
    }

    /** The same for one shard. */
    public int movesFrom(Row row) {
        List<NodeId> present = row.readSet();
        int moves = 0;
        for (NodeId wanted : table.get(row.shard())) {
            moves += present.contains(wanted) ? 0 : 1;
        }
        return moves;
    }

    /**
     * How many replicas the busiest node must still send or receive to reach this placement. Nodes work side by side,
     * so this number decides how long a ring change takes.
     */
    public int mostMovesOfANode(List<Row> rows) {
        TreeMap<NodeId, Integer> moves = new TreeMap<>();
        for (int shard = 0; shard < table.size(); shard++) {
            List<NodeId> present = rows.get(shard).readSet();
            missingIn(present, table.get(shard)).forEach(target -> moves.merge(target, 1, Integer::sum));
            missingIn(table.get(shard), present).forEach(source -> moves.merge(source, 1, Integer::sum));
        }
        return moves.values().stream().max(Integer::compare).orElse(0);
    }

    /** How many nodes must still send replicas, or receive some if those are fewer. */
    public int parallelNodes(List<Row> rows) {
        Set<NodeId> sources = new HashSet<>();
        Set<NodeId> targets = new HashSet<>();
        for (int shard = 0; shard < table.size(); shard++) {
            List<NodeId> present = rows.get(shard).readSet();
            addMissingIn(present, table.get(shard), targets);
            addMissingIn(table.get(shard), present, sources);
        }
        return Math.min(sources.size(), targets.size());
    }

    /**
     * The candidates for the shard's next replica move towards this placement; the caller picks one. Replicas that have
     * lost their data move first. Among the possible moves, only those are offered that keep the shard in the most
     * zones.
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
        List<NodeId> missing = new ArrayList<>(nodes.size());
        addMissingIn(present, nodes, missing);
        return missing;
    }

    private static void addMissingIn(List<NodeId> present, List<NodeId> nodes, Collection<NodeId> missing) {
        for (NodeId node : nodes) {
            if (!present.contains(node)) {
                missing.add(node);
            }
        }
    }

    public static RingTarget read(WireReader in) {
        Weights nodes = Weights.read(in);
        List<NodeId> ids = List.copyOf(nodes.byNode().keySet());
        return new RingTarget(
                nodes,
                in.getList(
                        1,
                        set -> set.getList(1, replica -> {
                            long position = replica.getVar();
                            Checks.requireRange("replica", position, 0, ids.size() - 1L);
                            return ids.get((int) position);
                        })));
    }

    /** Reads what {@link #writeBusiest} has written, which is nothing if the reader is at its end. */
    public RingTarget readBusiest(WireReader in) {
        return in.remaining() == 0 ? this : new RingTarget(nodes, table, in.getList(1, WireReader::getShort));
    }

    /** Appends nothing if no shard is busy, so that older builds can read the result. */
    public void writeBusiest(WireWriter out) {
        if (!busiest.isEmpty()) {
            out.putList(busiest, out::putShort);
        }
    }

    /**
     * Appends nodes and table. Each replica is written as an index into the list of nodes instead of a node id, so that
     * even the largest table fits into one Raft log entry.
     */
    public void write(WireWriter out) {
        nodes.write(out);
        List<NodeId> ids = List.copyOf(nodes.byNode().keySet());
        out.putVar(table.size());
        for (List<NodeId> replicas : table) {
            out.putList(replicas, replica -> out.putVar(Collections.binarySearch(ids, replica)));
        }
    }
}
