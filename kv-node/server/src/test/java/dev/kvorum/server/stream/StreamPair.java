package dev.kvorum.server.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Two {@link StreamNode}s, and the steps that their lanes take together. */
final class StreamPair {

    static final long EPOCH = 9;
    static final long HORIZON_MS = 1_234;
    static final int VALUE_BYTES = 10_000;

    private static final AtomicInteger NETWORKS = new AtomicInteger(1);

    final StreamNode source;
    final StreamNode target;

    StreamPair(Path directory, Duration silence, StorageConfig.Reserve targetsReserve) throws Exception {
        this(directory, silence, targetsReserve, Keyring.open(Map.of()));
    }

    StreamPair(Path directory, Duration silence, StorageConfig.Reserve targetsReserve, Keyring keyring)
            throws Exception {
        int network = NETWORKS.getAndIncrement();
        RingNode from = place(network, 1, "source");
        RingNode to = place(network, 2, "target");
        Ring ring = Ring.founded("pair", 2, List.of(from, to), List.of(List.of(from.id(), to.id())));
        source = new StreamNode(ring, from, StorageConfig.of(directory.resolve("source"), "source"), silence, keyring);
        StorageConfig targetsStore = StorageConfig.of(directory.resolve("target"), "target");
        target = new StreamNode(ring, to, targetsStore.with(targetsReserve), silence, keyring);
    }

    private static RingNode place(int network, int number, String name) {
        var ports = new Ports(8080, 6379, 7600, 7601, 9600);
        return new RingNode(new NodeId(number, 0, number), name, name, 1, "127.69." + network + "." + number, ports);
    }

    static void fill(StreamNode node, int keys) throws IOException {
        List<Change> puts = new ArrayList<>();
        for (int number = 1; number <= keys; number++) {
            Key key = new Key(0, ("key-" + number).getBytes(StandardCharsets.UTF_8));
            var only = new Sibling(new Dot(1, number), Kind.BYTES, "", 0, number, new byte[0], new byte[VALUE_BYTES]);
            KvObject object = KvObject.ABSENT.overwriteAll(only);
            byte[] stored = StoredKey.of(key.slot(), key.bucket(), key.bytes());
            puts.add(new Change.PutObject(stored, object.encode(), HashTree.hashOf(key, object)));
        }
        AwaitedCommit awaited = new AwaitedCommit("the test's objects");
        awaited.await(node.storage.submit(new WriteOp(new Change.Together(puts), Durability.FSYNC, 0, awaited)));
    }

    void pull(long id, SlotRange slots, long bytesPerSecond) {
        target.streams.perform(new StreamEffect.Pull(id, source.id(), slots, EPOCH, bytesPerSecond));
    }

    /** Lets the source begin the stream that it is asked for next, and returns the stream's id there. */
    long export() throws InterruptedException {
        long id = source.hear(StreamInput.Asked.class).id();
        source.streams.perform(new StreamEffect.Export(id));
        return id;
    }

    StreamInput.Pulled confirm(long sourcesId) throws InterruptedException {
        assertThat(source.hear(StreamInput.Exported.class).id()).isEqualTo(sourcesId);
        source.streams.perform(new StreamEffect.Confirm(sourcesId, HORIZON_MS));
        return target.hear(StreamInput.Pulled.class);
    }

    void close() throws Exception {
        target.close();
        source.close();
    }
}
