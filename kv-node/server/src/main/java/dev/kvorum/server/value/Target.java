package dev.kvorum.server.value;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.ContextToken;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key in a bucket, and what its principal is shown of the replies for it.
 *
 * @param isReadable whether the principal may read the key
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
public record Target(CurrentRing.Bucket bucket, byte[] key, boolean isReadable) {

    public static final Problem NOT_FOUND = Problem.of(404, "not_found", "this key has no value");

    private static final Comparator<Sibling> NEWEST_FIRST =
            (left, right) -> left.isNewerThan(right) ? -1 : right.isNewerThan(left) ? 1 : 0;

    public Key named() {
        return bucket.key(key);
    }

    /** Parses a context, which must be of this key. Null if none was sent, and in a leader bucket. */
    public @Nullable ContextToken parseContext(@Nullable String text, String what) {
        try {
            return text == null || bucket.isLed() ? null : ContextToken.parse(text, bucket.name(), key);
        } catch (IllegalArgumentException wrong) {
            throw Refused.badRequest(what + ": " + wrong.getMessage());
        }
    }

    /**
     * The values to show, the newest first. In a bucket where the last write wins, siblings stay stored until the next
     * write, but clients get only the newest.
     */
    public List<Sibling> values(ClientReply.Value read) {
        if (bucket.settings().conflict() == BucketSettings.Conflict.SIBLINGS) {
            List<Sibling> live = read.object().live(read.nowHlcMs());
            return live.size() < 2 ? live : live.stream().sorted(NEWEST_FIRST).toList();
        }
        Sibling newest = read.object().newest(read.nowHlcMs());
        return newest == null ? List.of() : List.of(newest);
    }

    public String context(KvObject object, long nowMs) {
        return new ContextToken(object.contextOf(object.live(nowMs), nowMs), object.highestHlc())
                .encode(bucket.name(), key);
    }

    public String context(ClientReply.Written written) {
        return new ContextToken(written.context(), written.contextHlc()).encode(bucket.name(), key);
    }

    /** The ETag after a put. It needs the right to read, because it also covers siblings that others have written. */
    public @Nullable String etag(Operation operation, ClientReply.Written written) {
        return operation instanceof Operation.Put && isReadable && hasVersion(written)
                ? Etag.of(written.digest())
                : null;
    }

    /** False if the reply shows a change of a transaction across slots, which has no revision, ETag or context yet. */
    public boolean hasVersion(ClientReply reply) {
        return !bucket.crossSlot() || reply.revision() != 0;
    }

    /** The ETag on which a condition has failed; null if the key has no value. */
    public static @Nullable String etag(ClientReply.ConditionFailed unmet) {
        return unmet.object().newest(unmet.nowHlcMs()) == null
                ? null
                : Etag.of(unmet.object().digest());
    }

    /** The revision; 0 in a quorum bucket, whose timestamps are no fencing tokens. */
    public long revision(ClientReply reply) {
        return bucket.isLed() ? reply.revision() : 0;
    }

    public static Problem problem(Operation operation, ClientReply.ConditionFailed unmet) {
        String detail = etag(unmet) == null
                ? "the key has no value"
                : "the key has a value with another ETag than the condition asks for";
        boolean wantsNone = ((Operation.Write) operation).condition() instanceof Condition.Absent;
        return Problem.of(412, "precondition_failed", wantsNone ? "the key has a value already" : detail);
    }
}
