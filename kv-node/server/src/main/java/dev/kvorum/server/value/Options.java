package dev.kvorum.server.value;

import dev.kvorum.core.access.User;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.ContextToken;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.web.Principal;
import dev.kvorum.server.web.Refused;
import org.jspecify.annotations.Nullable;

/** All that a client adds to an operation: levels, a context, an idempotency key, and the wish for an explanation. */
public record Options(
        RequestLevels chosen,
        @Nullable ContextToken context,
        @Nullable RequestId id,
        boolean explain) {

    public static final Options NONE = new Options(RequestLevels.NOTHING, null, null, false);

    private static final int BYTES_PER_MS = 2_048;
    private static final int STEPS_PER_MS = 10;
    private static final int LEAST_EXTRA_MS = 600;

    public Options with(RequestLevels levels) {
        return levels.equals(chosen) ? this : new Options(levels, context, id, explain);
    }

    public Options withContext(@Nullable ContextToken seen) {
        return seen == null ? this : new Options(chosen, seen, id, explain);
    }

    /** Adds an idempotency key of this user, unless {@code text} is null. */
    public Options withId(@Nullable User user, byte @Nullable [] text) {
        if (text == null) {
            return this;
        }
        RequestId given = RequestId.parse(user == null ? "" : user.name(), text);
        if (given == null || id != null) {
            throw Refused.badRequest("give one idempotency key, of 1 to " + RequestId.MAX_BYTES + " bytes");
        }
        return new Options(chosen, context, given, explain);
    }

    /** Refuses a key whose user is not known, because a retry as an anonymous request would count twice. */
    public Options withIdOf(Principal principal, byte @Nullable [] text) {
        return text == null ? this : withId(principal.knownUser(), text);
    }

    public Options explained() {
        return new Options(chosen, context, id, true);
    }

    public ClientRequest request(CurrentRing.Bucket bucket, Key key, Operation operation, int defaultTimeoutMs) {
        return new ClientRequest(
                key,
                operation,
                chosen.levels(bucket, operation),
                context == null ? null : context.version(),
                context == null ? 0 : context.hlc(),
                chosen.timeoutMs() == 0 ? defaultTimeoutMs + extraMs(bucket, operation) : chosen.timeoutMs(),
                id,
                explain,
                0);
    }

    /** A large request takes seconds to travel and to be replicated, all the more if its leader changes meanwhile. */
    private static int extraMs(CurrentRing.Bucket bucket, Operation operation) {
        if (!bucket.isLed()) {
            return 0;
        }
        long extraMs = operation.sizeBytes() / BYTES_PER_MS + operation.weight() / STEPS_PER_MS;
        return extraMs < LEAST_EXTRA_MS ? 0 : (int) extraMs;
    }
}
