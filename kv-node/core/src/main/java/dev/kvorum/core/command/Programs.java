package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
            "a transaction on several keys needs one leader bucket, and the same {hash tag} in all keys");

    public static final int KEYS_MOST = 1_000;

    /** The event loop does nothing else while a program runs. */
    public static final int STEPS_MOST = 10_000;

    /** A receipt is one object, which replicas accept only up to {@link Limits#OBJECT_MOST_BYTES}. */
    private static final int RECEIPT_MOST_BYTES = Limits.OBJECT_MOST_BYTES / 2;

    /**
     * The times of the shard.
     *
     * @param revision the shard's time for this request, above that of all earlier changes
     * @param decidedHlc the time of the last decided round
     */
    public record Times(long revision, long decidedHlc, long horizonMs) {}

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
    public static Run run(ClientRequest request, Function<Key, @Nullable KvObject> loaded, Times times) {
        Collection<Key> named =
                request.operation() instanceof Operation.Program program ? program.keys() : List.of(request.key());
        Failed refusal =
                request.operation() instanceof Operation.Program program ? refusal(request.key(), program) : null;
        if (refusal != null) {
            return unchanged(refusal);
        }
        LeaderKeys keys = new LeaderKeys(loaded, times.revision());
        named.forEach(keys::require);
        RequestId id = request.id();
        Key receipt = id != null && request.operation() instanceof Operation.Write
                ? request.key().hidden(id.identity())
                : null;
        if (receipt != null) {
            keys.require(receipt);
        }
        if (!keys.missing.isEmpty()) {
            return new Missing(keys.missing);
        }
        return receipt == null ? apply(request, keys, times) : applyOnce(request, receipt, keys, times);
    }

    /** Why the program can run in no bucket, whatever its keys hold; null if it can. */
    public static @Nullable Failed refusal(Key first, Operation.Program program) {
        Set<Key> named = program.keys();
        for (Key key : named) {
            if (key.slot() != first.slot() || key.bucket() != first.bucket()) {
                return CROSS_SLOT;
            }
        }
        if (named.size() > KEYS_MOST || program.weight() > STEPS_MOST) {
            return Failed.notApplied(
                    ErrorCode.BAD_REQUEST,
                    "a transaction may have at most " + KEYS_MOST + " keys and " + STEPS_MOST + " steps: split it");
        }
        return program.sizeBytes() > Draft.MOST_BYTES ? Draft.tooLarge("change") : null;
    }

    private static Done apply(ClientRequest request, LeaderKeys keys, Times times) {
        Draft draft = new Draft(keys, keys.nowMs);
        ClientReply reply = request.operation() instanceof Operation.Program program
                ? draft.run(program, times.horizonMs())
                : draft.run(request.key(), request.operation());
        if (reply instanceof ClientReply.Value value) {
            reply = new ClientReply.Value(value.object(), value.nowHlcMs(), value.achieved(), times.decidedHlc());
        }
        keys.expired.forEach(draft.changed()::putIfAbsent);
        return new Done(draft.changed(), reply);
    }

    /** A failed condition gets a receipt too. Otherwise a delayed first attempt could succeed after the "no". */
    private static Done applyOnce(ClientRequest request, Key receipt, LeaderKeys keys, Times times) {
        long fingerprint = RequestCodec.fingerprint(request);
        Sibling found = keys.object(receipt).newest(keys.nowMs);
        if (found != null) {
            WireReader in = new WireReader(found.value());
            return unchanged(in.getLong() == fingerprint ? RequestCodec.readReply(in) : Receipts.MISMATCH);
        }
        Done done = apply(request, keys, times);
        WireWriter content = new WireWriter().putLong(fingerprint);
        RequestCodec.write(done.reply(), content);
        if (content.size() > RECEIPT_MOST_BYTES) {
            return unchanged(Receipts.tooLarge(RECEIPT_MOST_BYTES));
        }
        if (done.reply().failure() == null) {
            var edit = new Edit(Kind.BYTES, "", content.toBytes(), keys.nowMs + RECEIPT_MS, Edit.Basis.NONE, 0);
            done.changed().put(receipt, keys.holding(keys.stamped(edit)));
        }
        return done;
    }

    private static Done unchanged(ClientReply reply) {
        return new Done(Collections.emptyMap(), reply);
    }
}
