package dev.kvorum.server.web;

import dev.kvorum.core.access.User;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.json.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Who has sent one request. It stays the same while the connection carries requests with other credentials.
 *
 * @param name null if the request is anonymous
 * @param user null for the admin token and for anonymous requests, which no rights limit
 * @param action what the audit log calls the request
 * @param isPresumed whether it counts as anonymous only because the node cannot check its credentials yet
 */
public record Principal(
        ConnectionAuth visitor,
        @Nullable String name,
        @Nullable User user,
        String action,
        boolean isPresumed) {

    /** The user, where the request's effect depends on it. Throws {@link Refused} if it is not known. */
    public @Nullable User knownUser() {
        if (isPresumed) {
            throw HttpAuth.starting();
        }
        return user;
    }

    public void audit(String outcome) {
        visitor.auditAs(name, action, null, outcome);
    }

    /** Writes to the audit log that the user lacks a right, and returns the refusal to throw. */
    public Refused forbidden(@Nullable String bucket, String why) {
        return audited(bucket, Problem.of(403, "forbidden", "user " + name + " " + why));
    }

    /** The same for an anonymous request that only a user may send. */
    public Refused loginNeeded(String bucket, String detail) {
        return audited(bucket, Problem.of(401, "unauthenticated", detail));
    }

    private Refused audited(@Nullable String bucket, Problem problem) {
        visitor.auditAs(name, action, bucket, problem.code());
        return new Refused(problem);
    }
}
