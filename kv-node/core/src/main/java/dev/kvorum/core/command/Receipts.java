package dev.kvorum.core.command;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The receipts inside a sibling of a quorum bucket: for each recent write with an id, a hash of the request and its
 * reply. Each write inherits those of the newest sibling. So a value holds the receipts of exactly the writes that it
 * includes, and when it loses against another sibling, they lose with it.
 */
public final class Receipts {

    static final Failed MISMATCH =
            Failed.notApplied(ErrorCode.IDEMPOTENCY_MISMATCH, "this idempotency key was used for another request");

    /** From this size on, further ids are refused. To evict a receipt instead would let its retry count again. */
    private static final int FULL_BYTES = 8 * 1_024;

    /** Enough for a reply that shows the largest value of a bucket with the default {@code maxPairBytes}. */
    private static final int MAX_REPLY_BYTES = 16 * 1_024;

    /** A receipt from further in the future was made under a wrong clock, and would take its room for too long. */
    private static final long MAX_AHEAD_MS = 600_000;

    private static final byte[] NONE = {};

    /** The Java client recognises this refusal by the word "receipts". */
    private static final Failed FULL = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "this key holds too many receipts of the last minute: retry later, or use a leader bucket");

    private static final Failed CLOSED = Failed.notApplied(
            ErrorCode.IDEMPOTENCY_MISMATCH, "a later request has said that nobody waits for this number any more");

    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    private record Receipt(RequestId id, long fingerprint, long madeMs, byte[] reply) {}

    private final List<Receipt> kept = new ArrayList<>();
    private final long nowMs;

    /** The receipts that a write of this object inherits. */
    public Receipts(KvObject object, long nowMs) {
        this.nowMs = nowMs;
        WireReader in = new WireReader(stored(object));
        while (in.remaining() > 0) {
            var receipt = new Receipt(RequestId.read(in), in.getLong(), in.getVar(), in.getBytes());
            if (nowMs - receipt.madeMs < Limits.RECEIPT_MS && receipt.madeMs - nowMs < MAX_AHEAD_MS) {
                kept.add(receipt);
            }
        }
    }

    public static boolean areIn(KvObject object) {
        return stored(object).length > 0;
    }

    private static byte[] stored(KvObject object) {
        Sibling newest = object.latest();
        return newest == null ? NONE : newest.receipts();
    }

    /** The reply that an earlier attempt got, or why the id cannot be used. Null if the request is to be applied. */
    public @Nullable ClientReply find(RequestId id, ClientRequest request) {
        for (Receipt receipt : kept) {
            if (receipt.id.isOfSeries(id) && receipt.id.number() == id.number()) {
                return receipt.fingerprint == RequestCodec.fingerprint(request) ? reply(receipt, request) : MISMATCH;
            }
            if (receipt.id.isOfSeries(id) && receipt.id.lowestOpen() > id.number()) {
                // A delayed attempt. Its receipt is gone, so it must not be taken for new.
                return CLOSED;
            }
        }
        return null;
    }

    /** Adds a receipt, and drops those that its client no longer needs. Returns the refusal if there is no room. */
    public @Nullable Failed add(RequestId id, ClientRequest request, ClientReply reply) {
        byte[] encoded = encode(request, reply);
        if (encoded.length > MAX_REPLY_BYTES) {
            return tooLarge(MAX_REPLY_BYTES);
        }
        kept.removeIf(receipt -> receipt.id.isOfSeries(id) && receipt.id.number() < id.lowestOpen());
        if (encode().length >= FULL_BYTES) {
            return FULL;
        }
        kept.add(new Receipt(id, RequestCodec.fingerprint(request), nowMs, encoded));
        return null;
    }

    /** Changes the reply in a receipt that {@link #find} has found. */
    public void replace(RequestId id, ClientRequest request, ClientReply reply) {
        kept.replaceAll(it -> it.id.isOfSeries(id) && it.id.number() == id.number()
                ? new Receipt(it.id, it.fingerprint, it.madeMs, encode(request, reply))
                : it);
    }

    /** The bytes for {@link Sibling#receipts}. */
    public byte[] encode() {
        WireWriter out = new WireWriter();
        for (Receipt receipt : kept) {
            receipt.id.write(out);
            out.putLong(receipt.fingerprint).putVar(receipt.madeMs).putBytes(receipt.reply);
        }
        return out.toBytes();
    }

    private static byte[] encode(ClientRequest request, ClientReply reply) {
        WireWriter out = new WireWriter();
        if (WriteRules.showsVersion(request.operation())) {
            RequestCodec.write(reply, out);
        } else {
            ((ClientReply.Written) reply).result().write(out);
        }
        return out.toBytes();
    }

    private static ClientReply reply(Receipt receipt, ClientRequest request) {
        WireReader in = new WireReader(receipt.reply);
        return WriteRules.showsVersion(request.operation())
                ? RequestCodec.readReply(in)
                : new ClientReply.Written(Version.EMPTY, 0, 0, Result.read(in), receipt.madeMs, Achieved.NOTHING, null);
    }

    static Failed tooLarge(int mostBytes) {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "the reply to a request with an idempotency key may have at most " + mostBytes + " bytes");
    }
}
