package dev.kvorum.server.admin;

import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.User;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.HttpAuth;
import dev.kvorum.server.web.Principal;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import org.jspecify.annotations.Nullable;

/**
 * Lets the holder of the token, and users with a role, use the admin API. A node without a token also obeys a
 * {@link LocalCaller}, but only as long as its policy allows anonymous clients.
 */
record AdminAccess(AdminToken token, LocalCaller local, DoorSettings config) {

    private static final String CHALLENGE = "Bearer realm=\"kvorum-admin\"";

    /** No user can have this name. */
    private static final String TOKEN_HOLDER = "(admin token)";

    /** Throws {@link Refused} unless the request's principal is among the callers. Returns its user, if any. */
    @Nullable
    User check(HttpServerRequest request, ConnectionAuth visitor, Route.Caller callers, String action) {
        HttpAuth entrance = new HttpAuth(request, visitor, action, CHALLENGE, config.now());
        return switch (callers) {
            case ANYONE -> {
                closeUnlessAdmitted(request, visitor);
                yield null;
            }
            case VIEW -> admit(entrance, AdminRole.VIEW).user();
            case FULL -> {
                Principal principal = admit(entrance, AdminRole.FULL);
                auditOutcome(request.response(), principal);
                yield principal.user();
            }
        };
    }

    /** A connection without a login is dropped after some seconds, which could hit a later probe or scrape on it. */
    private static void closeUnlessAdmitted(HttpServerRequest request, ConnectionAuth visitor) {
        if (visitor.verdict() != Verdict.ADMITTED && request.version() == HttpVersion.HTTP_1_1) {
            request.response().putHeader("Connection", "close");
        }
    }

    private Principal admit(HttpAuth entrance, AdminRole needed) {
        entrance.requireTls();
        Principal principal = token.isConfigured() ? byTokenOrUser(entrance) : withoutToken(entrance);
        User user = principal.user();
        if (user != null && !user.rights().admin().includes(needed)) {
            throw principal.forbidden(null, "needs the admin role " + needed.word() + " for this request");
        }
        return principal;
    }

    private Principal byTokenOrUser(HttpAuth entrance) {
        HttpServerRequest request = entrance.request();
        ConnectionAuth visitor = entrance.visitor();
        if (token.isShownBy(request)) {
            visitor.admitAs(TOKEN_HOLDER);
            return entrance.admit(Verdict.ADMITTED);
        }
        Verdict verdict = entrance.logIn();
        // A guess at the token is slowed also where no user could be asked.
        if (verdict == Verdict.NO_USERS || (verdict == Verdict.STARTING && AdminToken.bearer(request) != null)) {
            visitor.fail();
            verdict = Verdict.WRONG;
        }
        if (verdict == Verdict.WRONG) {
            throw entrance.failedLogin(token.whyNot(request));
        }
        if (verdict != Verdict.STARTING && visitor.user() == null) {
            throw entrance.loginNeeded(token.whyNot(request));
        }
        return entrance.admit(verdict);
    }

    private Principal withoutToken(HttpAuth entrance) {
        Verdict verdict = entrance.logIn();

        if (verdict == Verdict.LOGIN_NEEDED) {
            throw entrance.loginNeeded(
                    "authenticate as a user with an admin role, or start this node with adminTokenFile");
        }
        // A node knows no users before it is founded, and a script that founds it may send a token anyway.
        Principal principal = entrance.admitOrPresume(verdict);
        HttpServerRequest request = entrance.request();
        HostAndPort host = request.authority();
        String objection = principal.user() != null
                ? null
                : local.objection(
                        request.connection().remoteAddress().hostAddress(),
                        host == null ? "" : host.host(),
                        request.headers());
        if (objection != null) {
            principal.audit("forbidden");
            throw new Refused(Problem.of(403, "forbidden", objection));
        }
        return principal;
    }

    /** A change goes on when its client disconnects, so that is logged too. */
    private static void auditOutcome(HttpServerResponse response, Principal principal) {
        Promise<String> outcome = Promise.promise();
        outcome.future().onSuccess(principal::audit);
        response.headersEndHandler(sent ->
                outcome.tryComplete(response.getStatusCode() == 200 ? "ok" : "http_" + response.getStatusCode()));
        response.closeHandler(gone -> outcome.tryComplete("unknown"));
    }
}
