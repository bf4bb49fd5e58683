package dev.kvorum.benchmarks.load;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the keys of a workload straight into the volume of a stopped node, as the objects that {@code SET} would
 * leave. Each value has random letters of its own.
 *
 * <p>Writing in the store's order saves most compactions. It is done in three passes, of 90, 9 and 1 % of the keys, so
 * that table files overlap as after random writes, and a look-up has several filters to ask.
 */
public final class VolumeFiller implements CommitListener {

    private static final int DEFAULT_BUCKET = 0;
    private static final int KEYS_PER_WRITE = 100;
    private static final long QUEUE_FULL_NANOS = 5_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final long actor = random.nextLong();
    private final NodeStorage storage;
    private final int valueBytes;
    private long hlc;
    private volatile @Nullable Throwable failure;

    private VolumeFiller(NodeStorage storage, int valueBytes) {
        this.storage = storage;
        this.valueBytes = valueBytes;
    }

    public static void fill(Path volume, String nodeName, Workload workload) throws IOException {
        Recovery opened = NodeStorage.open(StorageConfig.of(volume, nodeName));
        if (!(opened instanceof Recovery.Clean(NodeStorage storage))) {
            throw new IOException("the node's volume did not open as it was left: " + opened);
        }
        VolumeFiller filler = new VolumeFiller(storage, workload.valueBytes());
        try (storage) {
            int keys = workload.keys();
            filler.pass(0, keys - keys / 10);
            filler.pass(keys - keys / 10, keys - keys / 100);
            filler.pass(keys - keys / 100, keys);
        }
        if (filler.failure != null) {
            throw new IOException("the keys were not written: " + filler.failure, filler.failure);
        }
    }

    private void pass(int first, int end) throws IOException {
        long[] bySlot = IntStream.range(first, end)
                .mapToLong(number -> (long) key(number).slot() << Integer.SIZE | number)
                .toArray();
        Arrays.sort(bySlot);
        for (int from = 0; from < bySlot.length; from += KEYS_PER_WRITE) {
            List<Change> changes = new ArrayList<>(KEYS_PER_WRITE);
            for (int at = from; at < Math.min(bySlot.length, from + KEYS_PER_WRITE); at++) {
                changes.add(put((int) bySlot[at]));
            }
            submit(new WriteOp(new Change.Together(changes), Durability.OS, 0, this));
        }
    }

    private static Key key(int number) {
        return new Key(DEFAULT_BUCKET, Requests.key(number));
    }

    private Change put(int number) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) ('a' + (value[i] & 0xFF) % 26);
        }
        hlc = Hlc.next(System.currentTimeMillis(), hlc);
        KvObject object = KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(actor, number + 1L), Kind.BYTES, "", 0, hlc, new byte[0], value));
        Key key = key(number);
        return new Change.PutObject(
                StoredKey.of(key.slot(), key.bucket(), key.bytes()), object.encode(), HashTree.hashOf(key, object));
    }

    private void submit(WriteOp op) throws IOException {
        Submitted submitted = storage.submit(op);
        while (submitted == Submitted.QUEUE_FULL) {
            LockSupport.parkNanos(QUEUE_FULL_NANOS);
            submitted = storage.submit(op);
        }
        if (submitted != Submitted.ACCEPTED) {
            throw new IOException("the store refused a write: " + submitted);
        }
    }

    @Override
    public void committed(long[] opIds, int count) {}

    @Override
    public void failed(long[] opIds, int count, Throwable cause) {
        failure = cause;
    }
}
