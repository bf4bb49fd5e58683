package dev.kvorum.server.admin;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command.DeleteUser;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.json.UserJson;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;

/** The admin requests that list, change and delete users. A change is answered when this node's doors go by it. */
record UserRequests(Vertx vertx, NodeView node, AuthorityControl authority) {

    /** Enough for the most rights, with every byte of their prefixes escaped. */
    private static final int MAX_BODY_BYTES = 128 << 10;

    void list(HttpServerRequest request) {
        Users users = node.users();
        if (users == null) {
            throw starting("users");
        }
        Answers.json(request, UserJson.all(users, node.clusterMs()));
    }

    void put(HttpServerRequest request, String name) {
        Decisions decisions = new Decisions(vertx, authority, AuthorityRequests.session(request));
        AuthorityState state = authority.authority().state();
        if (!state.isFounded() || node.founded() == null || node.doubtsTime()) {
            throw starting("state or time");
        }
        NodeRequests.readJson(request, MAX_BODY_BYTES, body -> {
            // The body is checked first, because a raise ends the way back to an older release.
            PutUser put = UserJson.put(name, body, state.charter().salt(), node.clusterMs());
            Future<?> raised =
                    holdsUsers(state) ? decisions.settlePrivacyOf(name, state) : decisions.raise(Feature.SECURITY);
            RingRequests.answer(request, raised.compose(ready -> keep(decisions, put)));
        });
    }

    /** Below the feature level there is no user, and an older node could not read the command. */
    void delete(HttpServerRequest request, String name) {
        Decisions decisions = new Decisions(vertx, authority, AuthorityRequests.session(request));
        Future<AuthorityView> gone = decisions
                .present()
                .compose(now -> holdsUsers(now.state())
                        ? decisions
                                .settlePrivacyOf(name, now.state())
                                .compose(_ -> decisions.decide(new DeleteUser(name)))
                        : Future.succeededFuture(now));
        RingRequests.answer(request, gone.map(RingOrder::done));
    }

    private static boolean holdsUsers(AuthorityState state) {
        return state.features().contains(Feature.SECURITY);
    }

    private static Future<byte[]> keep(Decisions decisions, PutUser put) {
        return decisions.submit(put).compose(answered -> {
            long revision = ((CommandResult.UserKept) answered.answer()).revision();
            return decisions.applied(answered).map(UserJson.one(put.user(), revision));
        });
    }

    static Refused starting(String what) {
        String detail = "this node does not know the cluster's " + what + " yet; try again, or try another node";
        return new Refused(Problem.of(ClientReply.Failed.notApplied(ErrorCode.STARTING, detail)));
    }
}
