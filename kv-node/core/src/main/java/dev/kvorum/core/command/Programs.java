package dev.kvorum.core.command;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.tree.PageDiff;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a request of a leader bucket: reads, writes, programs and their receipts. It changes nothing, so a run that
 * lacks keys is simply repeated when they are loaded.
 */
public final class Programs {

    /** How long a receipt of a leader bucket lasts. */
    public static final long RECEIPT_MS = 600_000;

    /** The answer to a program whose keys cannot change together. */
    public static final Failed CROSS_SLOT = Failed.notApplied(
            ErrorCode.CROSS_SLOT,
            "a transaction on several keys needs one leader bucket, and the same {hash tag} in all keys"
                    + " or crossSlot: true or oneSlot: true");

    /** The answer of a run across slots whose command has opened a withheld string. It must run again with that. */
    public static final Failed NEEDS_WITHHELD =
            Failed.notApplied(ErrorCode.OVERLOADED, "the transaction needs a value that it has not fetched: try again");

    /** So many bytes of values may one request renew. They stay in the leader's memory until they are published. */
    public static final int MAX_RENEWED_BYTES = 16 << 20;

    /** About what a patch takes in a journal beside its edits. */
    private static final int PATCH_BYTES = 40;

    /**
     * A receipt may exceed this by the bucket's {@code maxPairBytes} if that is larger, so that it can show one value.
     */
    private static final int MAX_RECEIPT_BYTES = Limits.MAX_OBJECT_BYTES / 2;

    /** A fingerprint that no request has, without a reply. Older releases take it for another request's receipt. */
    private static final byte[] RELEASED = new byte[Long.BYTES];

    private static final long RELEASED_MS = 60_000;

    /**
     * The times of the shard.
     *
     * @param revision the shard's time for this request, above that of all earlier changes
     * @param nowMs by which values expire
     * @param decidedHlc the time of the last decided round
     * @param shownUpTo no answer has named a chunk that was made after this time, so such a chunk may change in place
     * @param span null if the run must stay in the slot of its first key
     */
    public record Times(
            long revision,
            long nowMs,
            long decidedHlc,
            long horizonMs,
            long shownUpTo,
            @Nullable Span span) {

        /** For a run in one slot that changes no chunk of an earlier run in place. */
        public Times(long revision, long nowMs, long decidedHlc, long horizonMs) {
            this(revision, nowMs, decidedHlc, horizonMs, Long.MAX_VALUE, null);
        }
    }

    /** How a run ended. */
    public sealed interface Run {}

    /** These keys must be loaded first. */
    public record Missing(List<Key> keys) implements Run {}

    /** The client gets the reply once all these objects are decided, in one round. Even a read may change some. */
    public record Done(Map<Key, KvObject> changed, ClientReply reply) implements Run {}

    private Programs() {}

    /**
     * Runs the request.
     *
     * @param loaded gives the newest object of a key, {@link KvObject#ABSENT} if it has none, or null if not loaded
     */
    public static Run run(
            ClientRequest request, Function<Key, @Nullable KvObject> loaded, Times times, Host host, Effort effort) {
        try {
            Run run = runWithin(request, loaded, times, host, effort);
            Failed refusal = run instanceof Done done ? ReplyLimit.refusal(request, done.reply()) : null;
            return refusal == null ? run : unchanged(refusal);
        } catch (LimitPassed | ProgramAborted | UncheckedIOException ending) {
            return unchanged(effort.replyTo(ending));
        }
    }

    private static Run runWithin(
            ClientRequest request, Function<Key, @Nullable KvObject> loaded, Times times, Host host, Effort effort) {
        Failed refusal = isProgram(request.operation())
                ? refusal(request.key(), request.operation(), effort.bounds, times.span() != null)
                : null;
        if (refusal != null) {
            return unchanged(refusal.equals(CROSS_SLOT) ? refusal : effort.passed(refusal));
        }
        LeaderKeys keys = new LeaderKeys(loaded, times, effort);
        named(request.key(), request.operation()).forEach(keys::require);
        Key receipt = receiptKey(request);
        if (receipt != null) {
            keys.require(receipt);
        }
        if (!keys.missing.isEmpty()) {
            return new Missing(keys.missing);
        }
        Draft draft = new Draft(keys, keys.nowMs, host, effort);
        try {
            return receipt == null
                    ? apply(request, draft, keys, times)
                    : applyOnce(request, receipt, draft, keys, times);

        } catch (NotLoaded lacking) {
            effort.misses++;
            return new Missing(keys.missing.stream().distinct().toList());
        }
    }

    /**
     * The request that gives up the receipt of an answered request whose id the node has made itself. An attempt may
     * still be on its way through a former leader, so a few bytes stay to refuse it, until a sweep removes them.
     */
    public static ClientRequest release(ClientRequest answered) {
        var put = new Operation.Put(Kind.BYTES, "", RELEASED, new Expiry.After(RELEASED_MS), new Condition.Present());
        return new ClientRequest(
                Objects.requireNonNull(receiptKey(answered)), put, answered.levels(), null, 0, answered.timeoutMs());
    }

    /** Null if the request leaves no receipt. */
    public static @Nullable Key receiptKey(ClientRequest request) {
        RequestId id = request.id();
        return id == null || request.operation().isRead()
                ? null
                : request.keyOfReceipt().hidden(id.identity());
    }

    /**
     * Answers a command that only reads, in a quorum bucket, from the object that R replicas have shown.
     *
     * @param id differs from request to request, for random choices
     */
    public static ClientReply read(
            ClientRequest request, KvObject object, Host host, long nowMs, long id, Effort effort) {
        return new Draft(new Shown(object, nowMs * 31 + id), nowMs, host, effort).run(request, 0);
    }

    private record Shown(KvObject only, long unique) implements Draft.Keys {
        @Override
        public KvObject object(Key key) {
            return only;
        }

        @Override
        public Sibling stamped(Edit edit) {
            throw new IllegalStateException("a read changes nothing");
        }

        @Override
        public KvObject holding(Sibling fresh) {
            throw new IllegalStateException("a read changes nothing");
        }
    }

    /** Whether the operation needs a {@link Draft} in both modes. A command is a program of its own. */
    public static boolean isProgram(Operation operation) {
        return operation instanceof Operation.Program || operation instanceof Operation.Call;
    }

    /** The keys that are known before the operation runs, each once. */
    public static Collection<Key> named(Key first, Operation operation) {
        if (operation instanceof Operation.Call call) {
            return new LinkedHashSet<>(call.keys());
        }
        return operation instanceof Operation.Program program ? program.keys() : List.of(first);
    }

    /** Whether the operation names a key outside this slot. */
    public static boolean leaves(int slot, Operation operation) {
        if (operation instanceof Operation.Program program) {
            return program.steps().stream()
                            .anyMatch(step -> step.key().slot() != slot || leaves(slot, step.operation()))
                    || program.watched().stream()
                            .anyMatch(watched -> watched.key().slot() != slot);
        }
        for (Key key : operation instanceof Operation.Call call ? call.keys() : List.<Key>of()) {
            if (key.slot() != slot) {
                return true;
            }
        }
        return false;
    }

    /** Why the program cannot run in one slot, whatever its keys hold; null if it can. */
    public static @Nullable Failed refusal(Key first, Operation program, Bounds bounds) {
        return refusal(first, program, bounds, false);
    }

    /** The same for a bucket with {@code crossSlot}. */
    public static @Nullable Failed refusalAcrossSlots(Key first, Operation program, Bounds bounds) {
        return refusal(first, program, bounds, true);
    }

    private static @Nullable Failed refusal(Key first, Operation program, Bounds bounds, boolean spansSlots) {
        if (program.weight() > bounds.steps()) {
            return tooMany(bounds);
        }
        if (program.sizeBytes() > bounds.changeBytes()) {
            return Failed.notApplied(
                    ErrorCode.VALUE_TOO_LARGE,
                    Draft.tooLarge("change", bounds.changeBytes()).reason());
        }
        Collection<Key> named = named(first, program);
        for (Key key : named) {
            boolean isOfBucket = key.baseBucket() == first.baseBucket()
                    && (key.isHidden() == first.isHidden() || Orphans.isAnchor(first));
            if ((key.slot() != first.slot() && !spansSlots) || !isOfBucket) {
                return CROSS_SLOT;
            }
        }
        return named.size() > bounds.keys() ? tooMany(bounds) : null;
    }

    private static Failed tooMany(Bounds bounds) {
        return Failed.notApplied(
                ErrorCode.BAD_REQUEST,
                "a transaction may have at most " + bounds.keys() + " keys and " + bounds.steps() + " steps: split it");
    }

    /** About what the changes take in a journal that has patches. */
    public static long journalBytes(Map<Key, KvObject> changed, Function<Key, KvObject> before) {
        long bytes = 0;
        for (var change : changed.entrySet()) {
            Key key = change.getKey();
            byte[] edits = key.isHidden() ? PageDiff.between(key, before.apply(key), change.getValue()) : null;
            bytes += edits != null
                    ? PATCH_BYTES + edits.length
                    : key.bytes().length + change.getValue().aboutBytes();
        }
        return bytes;
    }

    /** The bytes of the values that the changes only renew, and that a journal therefore leaves out. */
    public static long renewedBytes(Map<Key, KvObject> changed, Function<Key, KvObject> before) {
        long bytes = 0;
        for (var change : changed.entrySet()) {
            KvObject object = change.getValue();
            if (!change.getKey().isHidden() && Renewal.holdsInTime(before.apply(change.getKey()), object)) {
                bytes += object.valueBytes();
            }
        }
        return bytes;
    }

    /** Only its memory limits what a wide run changes. */
    private static void requireFit(LeaderKeys keys, Map<Key, KvObject> changed, Host host) {
        int maxBytes = keys.bounds.changeBytes();
        long bytes = keys.bounds.isWide() ? 0 : journalBytes(changed, _ -> KvObject.ABSENT);
        if (bytes > maxBytes && host.has(Feature.RENEWALS)) {
            bytes -= Math.min(MAX_RENEWED_BYTES, renewedBytes(changed, keys::stored));
        }
        if (bytes <= maxBytes || (keys.bounds.width() == Bounds.Width.NARROW && encodedBytes(changed) <= maxBytes)) {
            return;
        }
        if (changed.keySet().stream().noneMatch(Key::isHidden)) {
            throw Draft.tooLarge("change", maxBytes);
        }
        throw new LimitPassed("below feature level 13, a command or transaction may change at most " + maxBytes
                + " bytes, counted in whole pages: update all nodes, or change 50 to 100 elements at a time");
    }

    private static long encodedBytes(Map<Key, KvObject> changed) {
        return changed.entrySet().stream()
                .mapToLong(each ->
                        (long) each.getKey().bytes().length + each.getValue().sizeBytes())
                .sum();
    }

    private static Done apply(ClientRequest request, Draft draft, LeaderKeys keys, Times times) {
        if (Orphans.isList(request.key())) {
            return Orphans.delete(request.key(), keys);
        }
        ClientReply reply = draft.run(request, times.horizonMs());
        if (reply instanceof ClientReply.Value value) {
            reply = new ClientReply.Value(value.object(), value.nowHlcMs(), value.achieved(), times.decidedHlc());
        }
        Span span = times.span();
        reply = span == null ? reply : span.withoutRevisions(reply);
        // Unlike a tombstone, a hash that is written again is large enough to count against the limit.
        keys.expired.forEach((key, object) -> {
            if (object.valueBytes() > 0) {
                draft.changed().putIfAbsent(key, object);
            }
        });
        requireFit(keys, draft.changed(), draft.host);
        keys.expired.forEach(draft.changed()::putIfAbsent);
        Spill spill = draft.host.spill();
        return Orphans.listed(draft.changed(), spill == null ? null : spill.pages(), reply, keys);
    }

    /** A failed condition gets a receipt too. Otherwise a delayed first attempt could succeed after the "no". */
    private static Done applyOnce(ClientRequest request, Key receipt, Draft draft, LeaderKeys keys, Times times) {
        long fingerprint = RequestCodec.fingerprint(request);
        if (keys.stored(receipt).valueBytes() == RELEASED.length) {
            return unchanged(Receipts.MISMATCH);
        }
        Sibling found = keys.object(receipt).newest(keys.nowMs);
        if (found != null) {
            WireReader in = new WireReader(found.value());
            boolean isSame = in.getLong() == fingerprint;
            ClientReply former = RequestCodec.readReply(in);
            if (!watchesAgain(request, former)) {
                return unchanged(isSame ? former : Receipts.MISMATCH);
            }
        }
        Done done = apply(request, draft, keys, times);
        if (request.operation() instanceof Operation.Call && draft.wouldBlock()) {
            // The door repeats a blocking command under the same id, until it finds an element.
            return done;
        }
        WireWriter content = new WireWriter().putLong(fingerprint);
        RequestCodec.write(done.reply(), content);
        int pairBytes = draft.host.settings(receipt).maxElementBytes();
        int maxBytes = MAX_RECEIPT_BYTES + (pairBytes > BucketTraits.MAX_PAIR_BYTES ? pairBytes : 0);
        if (content.size() > maxBytes) {
            return unchanged(Receipts.tooLarge(maxBytes));
        }
        if (done.reply().failure() == null) {
            var edit = new Edit(Kind.BYTES, "", content.toBytes(), keys.nowMs + RECEIPT_MS, Edit.Basis.NONE, 0);
            done.changed().put(receipt, keys.holding(keys.stamped(edit)));
        }
        return done;
    }

    /**
     * A broken watch has applied nothing, and stays broken for a delayed attempt. So the next attempt may run, also
     * with other steps. One that watches nothing may only have lost its {@code WATCH} with its connection.
     */
    private static boolean watchesAgain(ClientRequest request, ClientReply former) {
        return former instanceof ClientReply.Ran ran
                && ran.end() == ClientReply.Ran.End.WATCH_BROKEN
                && request.operation() instanceof Operation.Program program
                && !program.watched().isEmpty();
    }

    private static Done unchanged(ClientReply reply) {
        return new Done(Collections.emptyMap(), reply);
    }
}
