package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.servers.KvorumAdmin;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The reasons for which a cluster of three nodes copies whole shards. */
public enum Copy {
    /** The third node loses its volume. */
    REBUILD,
    /** Three further nodes take half of all replicas. */
    MOVE;

    /**
     * How far a copy has come.
     *
     * @param done replicas of shards that have arrived
     * @param all replicas that have to arrive
     */
    public record Progress(int done, int all, boolean isOver) {}

    static final int SHARDS = 256;

    public static Copy parse(String word) {
        return switch (word) {
            case "rebuild" -> REBUILD;
            case "move" -> MOVE;
            default -> throw new IllegalArgumentException("--copy takes rebuild and move, not \"" + word + '"');
        };
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The nodes that receive the shards. The clients use those before them. */
    public List<Integer> targets() {
        return switch (this) {
            case REBUILD -> List.of(2);
            case MOVE -> List.of(3, 4, 5);
        };
    }

    /**
     * Starts the targets, and returns when the copy begins. The result asks the first node for the progress, and is
     * empty while that node does not answer or has not heard of the copy.
     */
    public Supplier<Optional<Progress>> begin(KvorumCluster cluster) {
        return switch (this) {
            case REBUILD -> beginRebuild(cluster);
            case MOVE -> beginMove(cluster);
        };
    }

    private Supplier<Optional<Progress>> beginRebuild(KvorumCluster cluster) {
        KvorumAdmin admin = cluster.admin();
        int target = targets().getFirst();
        long before = admin.get(0, "node").getLong("epoch");
        cluster.replaceVolume(target);
        long epoch = Math.max(before + 1, admin.get(target, "node").getLong("epoch"));
        return () -> admin.find(0, "ring")
                .filter(ring -> ring.getLong("epoch") >= epoch)
                .map(Copy::rebuilt);
    }

    private Supplier<Optional<Progress>> beginMove(KvorumCluster cluster) {
        cluster.join(targets());
        return beginRingChange(cluster.admin(), targets().getLast() + 1);
    }

    /** Divides the shards among the first {@code size} nodes. The result is that of {@link #begin}. */
    public static Supplier<Optional<Progress>> beginRingChange(KvorumAdmin admin, int size) {
        JsonArray nodes = new JsonArray();
        for (int node = 0; node < size; node++) {
            nodes.add(JsonObject.of("name", KvorumCluster.name(node)));
        }
        JsonObject target = JsonObject.of("nodes", nodes);
        int moves = admin.send(0, "POST", "ring/plans", target).getInteger("moves");
        long epoch = admin.send(0, "POST", "ring/changes", target).getLong("epoch");
        return () -> admin.find(0, "transitions")
                .filter(seen -> seen.getLong("epoch") >= epoch && hasHeard(seen, nodes.size()))
                .map(seen -> moved(seen, moves));
    }

    private static boolean hasHeard(JsonObject transitions, int owners) {
        return transitions.getJsonArray("owners").size() == owners;
    }

    static Progress rebuilt(JsonObject ring) {
        JsonArray table = ring.getJsonArray("table");
        int done = (int) IntStream.range(0, table.size())
                .filter(shard ->
                        table.getJsonObject(shard).getJsonArray("incomplete").isEmpty())
                .count();
        return new Progress(done, table.size(), done == table.size());
    }

    static Progress moved(JsonObject transitions, int moves) {
        JsonObject change = transitions.getJsonObject("change");
        return change == null
                ? new Progress(moves, moves, transitions.getJsonArray("moves").isEmpty())
                : new Progress(moves - change.getInteger("movesLeft"), moves, false);
    }
}
