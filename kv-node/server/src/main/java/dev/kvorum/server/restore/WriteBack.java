package dev.kvorum.server.restore;

import dev.kvorum.backup.Chain;
import dev.kvorum.backup.Pacing;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.restore.LibraryCopy;
import dev.kvorum.core.backup.restore.PagedComparison;
import dev.kvorum.core.backup.restore.PagedCopy;
import dev.kvorum.core.backup.restore.RestoreCounts;
import dev.kvorum.core.backup.restore.Rewrite;
import dev.kvorum.core.command.StoredLibraries;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.redis.streams.StreamLog;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.CurrentRing.Bucket;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Requests;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;

/** Sends keys of a backup into the running cluster, as ordinary writes. */
public final class WriteBack {

    private static final Operation READ = new Operation.Read();

    private final SecureRandom random = new SecureRandom();
    private final Lock largeTurn;
    private final NodeView node;
    private final Requests requests;
    private final NodeStorage storage;

    /** {@code requests} must take calls from this thread. The node's restores share {@code largeTurn}. */
    public WriteBack(NodeView node, Requests requests, NodeStorage storage, Lock largeTurn) {
        this.largeTurn = largeTurn;
        this.node = node;
        this.requests = requests;
        this.storage = storage;
    }

    /**
     * Writes the selected keys of these slots of the backup. Blocks, and throws {@link BackupFailure}, after which it
     * can be repeated. The keys wait on the disk until the whole range has passed its checks.
     *
     * @param takenMs the time whose state the chain holds
     * @param beganMs when the restore began
     */
    public RestoreCounts send(
            Chain chain, SlotRange slots, Rewrite rewrite, long takenMs, long beganMs, Pacing pacing) {
        if (!rewrite.concerns(slots)) {
            return RestoreCounts.NONE;
        }
        try (var scratch = storage.transfers().scratch();
                var keys = new Spool(scratch);
                var pages = new Spool(scratch)) {
            chain.read(slots, (key, object) -> sort(key, object, rewrite, keys, pages), pacing);
            keys.flush();
            pages.flush();
            var window = new Window(requests, pacing, largeTurn, beganMs);
            for (long index = 0; index < keys.count(); index++) {
                Spool.Entry stored = keys.get(index);
                if (rewrite.isLibraries(stored.key())) {
                    loadLibraries(stored.object(), bucket(rewrite.into()), window);
                } else {
                    write(stored, pages, rewrite, takenMs, window);
                }
            }
            return window.finish();
        } catch (IOException | UncheckedIOException | MalformedException failed) {
            throw new BackupFailure(
                    Code.NODE_DISK, "the restored keys could not be staged on this node's disk: " + failed);
        }
    }

    private void sort(Key key, KvObject object, Rewrite rewrite, Spool keys, Spool pages) {
        if (storage.full()) {
            throw new BackupFailure(Code.NODE_DISK, "this node's disk is full");
        } else if (object.siblings().stream().allMatch(value -> value.kind() == Kind.TOMBSTONE)) {
            return;
        }
        if (rewrite.selects(key) || rewrite.isLibraries(key)) {
            keys.add(key, object);
        } else if (rewrite.isPage(key)) {
            pages.add(key, object);
        }
    }

    private void loadLibraries(KvObject stored, Bucket into, Window window) {
        Key named = into.key(into.name().getBytes(StandardCharsets.UTF_8));
        Key hidden = StoredLibraries.keyBeside(named);
        var copy = new LibraryCopy(
                into.settings(),
                call -> window.ask(request(into.oneSlot() ? named : hidden, call, into)),
                read -> window.ask(request(hidden, read, into)));
        window.count(copy.run(StoredLibraries.in(stored, node.clusterMs())));
    }

    private void write(Spool.Entry stored, Spool spooled, Rewrite rewrite, long takenMs, Window window) {
        Bucket into = bucket(rewrite.into());
        long nowMs = node.clusterMs();
        List<Sibling> values = rewrite.values(stored.object(), into.settings(), nowMs);
        if (rewrite.dropsSiblings(stored.object(), into.settings(), nowMs)) {
            window.count(RestoreCounts.FLATTENED);
        }
        if (values.isEmpty()) {
            // A backup also holds values that had expired before it was taken.
            window.count(stored.object().newest(takenMs) == null ? RestoreCounts.NONE : RestoreCounts.EXPIRED);
            return;
        }
        Key key = (into.isRedis() ? into.database(stored.key().database()) : into)
                .key(stored.key().bytes());
        if (!Objects.requireNonNull(node.founded()).has(Feature.EXTENDED_COMMANDS)
                && values.stream().anyMatch(WriteBack::needsExtendedCommands)) {
            window.count(RestoreCounts.ofUnfit(
                    stored.key(), "expiring fields and consumer groups need feature level 15: update all nodes"));
            return;
        }
        Function<PageId, byte[]> pages = id -> spooled.valueOf(stored.key().hidden(id.name()));
        switch (rewrite.plan(stored.key(), values.getFirst(), into.settings(), pages)) {
            case Rewrite.Skipped(RestoreCounts tally) -> window.count(tally);
            case Rewrite.Single(Operation.Put put)
            when values.size() > 1 -> window.count(writeSiblings(request(key, put, into), values, window));
            case Rewrite.Single(Operation.Put put) -> window.add(request(key, put, into), values.getFirst());
            case Rewrite.Paged(Operation.Put put) -> {
                RestoreCounts copied = new PagedCopy(key, put, pages, random.nextLong())
                        .run(program -> window.askOnce(once(program, into)));
                var present = new PagedComparison(key, pages, each -> window.read(request(each, READ, into)));
                window.count(copied.kept() == 0 ? copied : present.count(values.getFirst(), window.beganMs));
            }
        }
    }

    /** One after the other, so that the same value is the newest again. A write that is repeated may add a copy. */
    private static RestoreCounts writeSiblings(ClientRequest first, List<Sibling> values, Window window) {
        Key key = first.key();
        ClientReply reply = window.ask(first);
        RestoreCounts result = Rewrite.count(key, values, reply, window.beganMs);
        if (reply instanceof ClientReply.ConditionFailed) {
            return result;
        }
        for (int at = 1; at < values.size() && result.written() > 0; at++) {
            Operation further = Rewrite.beside(values.get(at));
            var request = new ClientRequest(key, further, first.levels(), Version.EMPTY, 0, JobConfig.WRITE_TIMEOUT_MS);
            result = Rewrite.count(key, values, window.ask(request), window.beganMs);
        }
        return result;
    }

    private static boolean needsExtendedCommands(Sibling value) {
        return value.hasExpiringFields() || (value.kind() == Kind.STREAM && StreamLog.hasHadGroups(value.value()));
    }

    private Bucket bucket(String name) {
        CurrentRing ring = node.founded();
        Bucket bucket = ring == null ? null : ring.bucket(name);
        if (bucket == null) {
            throw new BackupFailure(Code.WRITES_FAILED, "this node does not know the bucket " + name);
        }
        return bucket;
    }

    private ClientRequest once(Operation.Program program, Bucket into) {
        return request(program.steps().getFirst().key(), program, into)
                .withId(new RequestId(random.nextLong(), random.nextLong(), 0, 0));
    }

    private static ClientRequest request(Key key, Operation write, Bucket into) {
        return new ClientRequest(key, write, into.levels(), null, 0, JobConfig.WRITE_TIMEOUT_MS);
    }
}
