package dev.kvorum.server.web;

import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.json.Problem;
import io.vertx.core.http.HttpServerRequest;

/**
 * The steps by which a door finds the principal of one request, before its body is read. Each refusal is written to
 * the audit log, and thrown or returned as {@link Refused}.
 *
 * @param action what the audit log calls the request; never holds a key
 * @param challenge the header {@code WWW-Authenticate} of a 401
 */
public record HttpAuth(
        HttpServerRequest request, ConnectionAuth visitor, String action, String challenge, DoorConfig config) {

    /** The action of a request that fits no route. Its path stays out of the log, because it may hold a key. */
    public static final String NO_ROUTE = "unknown route";

    private static final int STARTING_RETRY_MS = 200;

    public void requireTls() {
        if (visitor.lacksTls()) {
            throw audited(Problem.of(403, "tls_required", "this cluster serves only over TLS; use https on this port"));
        }
    }

    /** The verdict on the request's password. Without one, that on its certificate, or on being anonymous. */
    public Verdict logIn() {
        Credentials credentials = Credentials.of(request);
        if (credentials == null) {
            return visitor.withoutPassword();
        }
        Verdict verdict = credentials.logIn(visitor);
        if ((verdict == Verdict.ADMITTED || verdict == Verdict.STARTING) && credentials.isBasic()) {
            // A browser that once was given the password adds it to the requests of any web page.
            HeaderRules.checkOrigin(request, config);
        }
        return verdict;
    }

    /** The principal, if the verdict and the user's rate limit let the request in. */
    public Principal admit(Verdict verdict) {
        return switch (verdict) {
            case ADMITTED -> withinRate();
            case NO_USERS -> admit(visitor.withoutPassword());
            case LOGIN_NEEDED ->
                throw loginNeeded("send a user's password as Authorization: Basic or"
                        + " Bearer, or present its client certificate");
            case WRONG -> throw failedLogin("the user or the password is wrong");
            case STARTING -> throw starting();
        };
    }

    /**
     * Like {@link #admit}, but a node that does not know the users yet serves the request as an anonymous one where the
     * policy allows those. Gateways send credentials of their own, and the authority may have no leader for long.
     */
    public Principal admitOrPresume(Verdict verdict) {
        if (verdict == Verdict.STARTING && visitor.withoutPassword() == Verdict.ADMITTED && visitor.user() == null) {
            Credentials shown = Credentials.of(request);
            boolean isPresumed = shown == null || (shown.mayBeOfUser() && !config.ignoresUncheckedPasswords());
            return new Principal(visitor, null, null, action, isPresumed);
        }
        return admit(verdict);
    }

    static Refused starting() {
        return new Refused(new Problem(
                503,
                ErrorCode.STARTING.word(),
                "this node does not know the cluster's users yet",
                Outcome.NOT_APPLIED,
                STARTING_RETRY_MS));
    }

    public Refused loginNeeded(String detail) {
        return audited(unauthenticated(detail));
    }

    /** The delayed refusal of a failure that the {@link ConnectionAuth} has counted and logged. */
    public Refused failedLogin(String detail) {
        return Refused.failedLogin(unauthenticated(detail));
    }

    private Problem unauthenticated(String detail) {
        request.response().putHeader("WWW-Authenticate", challenge);
        return Problem.of(401, "unauthenticated", detail);
    }

    private Principal withinRate() {
        int waitMs = Math.toIntExact(visitor.takeToken());
        if (waitMs > 0) {
            String detail = "user " + visitor.name() + " has exceeded its requestsPerSecondPerNode";
            throw audited(new Problem(429, "rate_limited", detail, Outcome.NOT_APPLIED, waitMs));
        }
        return new Principal(visitor, visitor.name(), visitor.user(), action, false);
    }

    private Refused audited(Problem problem) {
        visitor.audit(action, null, problem.code());
        return new Refused(problem);
    }
}
