package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A test cluster of three real nodes with data, in which tests damage the files of one node. That node gets only the
 * help that Kubernetes and the operator would give. It is restarted when it exits, and is sent the cluster's bootstrap
 * document when it comes up empty.
 */
final class HarmedCluster implements AutoCloseable {
    static final int HARMED = 2;
    private static final int KEYS = 300;
    private static final int KEYS_A_WRITE = 50;
    private static final Duration HEALING_LIMIT = Duration.ofSeconds(90);

    final LoopbackNodes nodes;
    private final Path older;
    private final Bootstrap document;
    private final Http client = new Http();
    private final SplittableRandom random = new SplittableRandom(20_261_225);
    private final Map<String, String> acknowledged = new TreeMap<>();
    private int writes;

    HarmedCluster(Path directory) throws Exception {
        nodes = new LoopbackNodes(directory, Map.of("KVORUM_FILE_CHECK_INTERVAL_MS", "500"));
        older = directory.resolve("older");
        document = VolumesIT.founded(nodes);
        while (writes < KEYS) {
            write();
        }
    }

    /** Gives some keys new values, and waits until the node that will be damaged has stored them too. */
    void write() {
        Map<String, String> fresh = new TreeMap<>();
        while (fresh.size() < KEYS_A_WRITE) {
            byte[] value = new byte[1_024];
            random.nextBytes(value);
            fresh.put("k" + writes++ % KEYS, HexFormat.of().formatHex(value));
        }
        LoopbackNodes.awaitTrue("the writes are acknowledged", () -> set(fresh));
        acknowledged.putAll(fresh);
        LoopbackNodes.awaitTrue("the node has the writes", () -> missing(fresh) == 0);
    }

    private boolean set(Map<String, String> values) {
        var commands = values.entrySet().stream()
                .map(each -> List.of("SET", each.getKey(), each.getValue()))
                .toList();
        return Redis.ask(nodes.host(0), commands).stream().allMatch("+OK"::equals);
    }

    /**
     * Stops the node that will be damaged, keeps a copy of its files, and starts it again. The restart turns its
     * write-ahead log into SST files.
     */
    void age() throws Exception {
        nodes.stop(HARMED);
        DurableFiles.deleteTree(older);
        Directories.copy(nodes.volume(HARMED), older);
        nodes.startAgain(HARMED);
        awaitWhole(() -> true);
    }

    void harm(FileKind kind, FileHarm harm) throws IOException {
        if (kind == FileKind.DAMAGE_NOTE) {
            Recovery opened = NodeStorage.open(StorageConfig.of(nodes.volume(HARMED), "node-" + HARMED));
            try (NodeStorage storage = ((Recovery.Clean) opened).storage()) {
                storage.forsake("a test needs the note");
            }
        }
        harm.to(kind, nodes.volume(HARMED), older);
    }

    /**
     * Waits until {@code noticed} is true and the damaged node has recovered. The node must be ready, and all nodes
     * must agree that all replicas are complete.
     */
    void awaitWhole(BooleanSupplier noticed) throws Exception {
        long deadlineNs = System.nanoTime() + HEALING_LIMIT.toNanos();
        while (!noticed.getAsBoolean() || !isWhole()) {
            assertThat(deadlineNs - System.nanoTime())
                    .as("time left to heal a node that is %s", state())
                    .isPositive();
            nodes.restartIfEnded(HARMED);
            if (state() == State.EMPTY) {
                nodes.found(HARMED, document);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private boolean isWhole() {
        return state() == State.READY
                && IntStream.range(0, 3).allMatch(seer -> VolumesIT.isRebuilt(nodes, seer, HARMED));
    }

    State state() {
        return nodes.server(HARMED).process().standing().state();
    }

    String volumeId() {
        return VolumesIT.volumeId(nodes, HARMED);
    }

    /**
     * How many keys lack their last acknowledged value on the damaged node. The check reads only that node's replica,
     * so it triggers no read repair.
     */
    long missing() {
        return missing(acknowledged);
    }

    private long missing(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(each -> !HintsIT.ownReplica(client, nodes.host(HARMED), each.getKey())
                        .equals("200 " + each.getValue()))
                .count();
    }

    @Override
    public void close() {
        client.close();
        nodes.close();
    }
}
