package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.json.RingChangeJson;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admin requests with which a cluster grows and shrinks. */
record RingRequests(Vertx vertx, AuthorityControl authority) {
    private static final Logger LOG = LoggerFactory.getLogger(RingRequests.class);
    private static final int MAX_BODY_BYTES = 2 << 20;
    private static final String NO_MEMBER = "it is not a member of a cluster";

    void invitation(HttpServerRequest request) {
        Invitation invitation = authority.invitation();
        answer(
                request,
                invitation == null
                        ? Future.failedFuture(NO_MEMBER)
                        : Future.succeededFuture(BootstrapJson.writeInvitation(invitation)));
    }

    void join(HttpServerRequest request) {
        order(request, (order, body) -> joined(body));
    }

    void plan(HttpServerRequest request) {
        order(request, this::planned);
    }

    void history(HttpServerRequest request) {
        Answers.json(request, new ChangeDocuments(authority.authority().state()).history());
    }

    void change(HttpServerRequest request) {
        order(request, (order, body) -> order.change(RingChangeJson.target(body)));
    }

    void cancel(HttpServerRequest request, String change) {
        order(request, (order, body) -> order.cancel(change));
    }

    void changeSettings(HttpServerRequest request) {
        order(request, (order, body) -> order.set(RingChangeJson.settings(body)));
    }

    void split(HttpServerRequest request) {
        order(request, (order, body) -> order.split(RingChangeJson.shards(body)));
    }

    void retire(HttpServerRequest request, NodeId node) {
        order(request, (order, body) -> order.retire(node, RingChangeJson.volume(body)));
    }

    private Future<byte[]> joined(byte[] body) {
        Invitation invitation = BootstrapJson.readInvitation(body);
        return authority.join(invitation).map(joining -> {
            if (joining instanceof AuthorityControl.Joining.Conflict(String detail)) {
                throw new Refused(Problem.of(409, RefusalCode.CLUSTER_CONFLICT.word(), detail));
            }
            return new JsonText()
                    .beginObject()
                    .field("clusterId", invitation.document().clusterId())
                    .endObject()
                    .toBytes();
        });
    }

    private Future<byte[]> planned(RingOrder order, byte[] body) {
        RingChangeJson.Target target = RingChangeJson.target(body);
        AuthorityState state = authority.authority().state();
        if (!state.isFounded()) {
            return Future.failedFuture(NO_MEMBER);
        }
        return authority
                .moveCost()
                .compose(cost -> order.onWorker(() -> PlanDocument.of(TargetNodes.of(state, target), cost)));
    }

    private void order(HttpServerRequest request, BiFunction<RingOrder, byte[], Future<byte[]>> work) {
        RingOrder order = new RingOrder(vertx, new Decisions(vertx, authority, AuthorityRequests.session(request)));
        BodyReader.read(
                request,
                MAX_BODY_BYTES,
                body -> answer(request, Future.succeededFuture(body).compose(read -> work.apply(order, read))),
                refused -> Answers.problem(request, refused.problem()));
    }

    static void answer(HttpServerRequest request, Future<byte[]> document) {
        document.onSuccess(json -> Answers.json(request, json)).onFailure(failure -> {
            LOG.debug("{} failed", request.path(), failure);
            switch (failure) {
                case Refused refused -> Answers.problem(request, refused.problem());
                case InvalidJson invalid -> Answers.problem(request, Problem.badRequest(invalid.detail()));
                case IllegalArgumentException wrong ->
                    Answers.problem(request, Problem.badRequest(String.valueOf(wrong.getMessage())));
                default -> AuthorityAnswers.failed(request, failure);
            }
        });
    }
}
