package dev.kvorum.core.command;

import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.DiskUse;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the writes that full disks and buckets still take: those that delete data or set an expiry, and those of
 * consumers. Commands and scripts are judged by their {@link Purpose}, and by what they have changed.
 */
public final class Shrinking {
    /** What one request of a consumer may add. This is enough to deliver about 70,000 entries of a stream. */
    private static final int MAX_CONSUMER_BYTES = 8 << 20;

    /** The same for a script that adds data of its own, such as a lock and a job's result. */
    private static final int MAX_SCRIPT_BYTES = 64 << 10;

    private Shrinking() {}

    /** Whether the request can be refused before it has run. The release of a receipt is a put of a hidden key. */
    public static boolean isRuledOut(ClientRequest request) {
        Operation plain = request.operation().plain();
        return (plain instanceof Operation.Put || plain instanceof Operation.Modify)
                && !request.key().isHidden();
    }

    /** Whether {@code after} is a deletion, has fewer bytes of values, or has the same value. */
    public static boolean holds(KvObject before, KvObject after) {
        int growth = after.valueBytes() - before.valueBytes();
        Sibling former = before.latest();
        Sibling value = after.latest();
        if (growth != 0 || value == null || value.kind() == Kind.TOMBSTONE) {
            return growth <= 0;
        }
        return former != null && former.kind() == value.kind() && Arrays.equals(former.value(), value.value());
    }

    /**
     * Judges all changes of a run together. Its orphan lists do not count. Nor does its receipt, or a client that gives
     * each write an id could delete nothing.
     *
     * @param spill holds further changed pages, if the run has one
     */
    public static Growth judge(
            ClientRequest request,
            Effort effort,
            Map<Key, KvObject> changed,
            Function<Key, @Nullable KvObject> loaded,
            @Nullable Spill spill) {
        Purpose purpose = Purpose.of(request.operation(), effort.ofScripts);
        if (purpose == Purpose.REMOVES || isRuledOut(request)) {
            return purpose == Purpose.REMOVES ? Growth.SHRINKS : Growth.GROWS;
        }
        Key receipt = Programs.receiptKey(request);
        // Pages that were cut off stay on the disk for a while, but no longer belong to a key.
        long storedBytes = 0;
        long addedBytes = 0;
        boolean holdsForEach = true;
        for (var change : changed.entrySet()) {
            Key key = change.getKey();
            KvObject after = change.getValue();
            if (!key.equals(receipt) && !Orphans.isListOfOrphans(key)) {
                KvObject before = Objects.requireNonNullElse(loaded.apply(key), KvObject.ABSENT);
                storedBytes += after.valueBytes() - before.valueBytes();
                addedBytes += purpose == Purpose.PRODUCES ? 0 : sizeBytes(key, after) - sizeBytes(key, before);
                holdsForEach &= holds(before, after);
            }
        }
        if ((holdsForEach || storedBytes < 0) && (spill == null || spill.pages().isEmpty())) {
            return Growth.SHRINKS;
        }
        int maxBytes = purpose == Purpose.CONSUMES ? MAX_CONSUMER_BYTES : MAX_SCRIPT_BYTES;
        if (purpose == Purpose.PRODUCES || addedBytes > maxBytes || storedBytes > MAX_CONSUMER_BYTES) {
            return Growth.GROWS;
        }
        return addedBytes > 0 ? new Growth(DiskUse.CONSUMES, addedBytes) : Growth.SHRINKS;
    }

    /** The size of a client's key with its values and their pages; 0 for a deleted or hidden key. */
    public static long sizeBytes(Key key, KvObject object) {
        long bytes = key.bytes().length;
        boolean hasValue = false;
        for (Sibling value : object.siblings()) {
            if (value.kind() != Kind.TOMBSTONE && !key.isHidden()) {
                hasValue = true;
                bytes += value.value().length + (value.kind().isString() ? 0 : PagedTree.bytesInPages(value.value()));
            }
        }
        return hasValue ? bytes : 0;
    }
}
