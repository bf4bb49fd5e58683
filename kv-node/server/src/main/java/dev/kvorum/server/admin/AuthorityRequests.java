package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.json.CommandJson;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Function;

/**
 * Handles the admin requests that need consensus: they change buckets, open operator sessions, or confirm
 * that data are lost. Any node accepts them, and forwards them to the authority's leader.
 */
record AuthorityRequests(Vertx vertx, AuthorityControl authority) {

    /** The header in which the operator sends the number of its session. Human administrators omit it. */
    static final String SESSION = "Kvorum-Operator-Session";

    private static final int MAX_BODY_BYTES = 65_536;

    void openSession(HttpServerRequest request) {
        decide(request, CommandJson::openSession);
    }

    void declareBucket(HttpServerRequest request) {
        decide(request, CommandJson::declareBucket);
    }

    void alterBucket(HttpServerRequest request, String bucket) {
        decide(request, body -> CommandJson.alterBucket(bucket, body));
    }

    void deleteBucket(HttpServerRequest request, String id) {
        if (!id.matches("[a-z0-9-]{1,63}\\.[0-9a-f]{8}")) {
            throw Refused.badRequest(
                    "a bucket is deleted by its id, such as shop.3f9a12bc; use one of bucketIds in GET /admin/v1/node");
        }
        var decisions = new Decisions(vertx, authority, session(request));
        RingRequests.answer(request, atLevelOf(Feature.BUCKET_DELETION, decisions, new Command.DeleteBucket(id)));
    }

    void acceptLoss(HttpServerRequest request, int shard) {
        decide(request, body -> CommandJson.acceptLoss(shard, body));
    }

    void moveHome(HttpServerRequest request, int shard) {
        decide(request, body -> CommandJson.moveHome(shard, body));
    }

    void declareLost(HttpServerRequest request, NodeId member) {
        Cause cause = session(request) == 0 ? Cause.PERSON : Cause.VOLUME_GONE;
        decide(request, body -> CommandJson.declareLost(member, cause, body));
    }

    private void decide(HttpServerRequest request, Function<byte[], Command> reader) {
        long session = session(request);
        NodeRequests.readJson(request, MAX_BODY_BYTES, body -> {
            Command command = reader.apply(body);
            Feature needed = mayInherit(command) ? Feature.SKIPPED_NUMBERS : command.neededFeature();
            if (needed != null) {
                RingRequests.answer(request, atLevelOf(needed, new Decisions(vertx, authority, session), command));
                return;
            }
            authority
                    .decide(session, command)
                    .onSuccess(new Guard(request).handler(decision -> AuthorityAnswers.send(request, decision)))
                    .onFailure(failure -> AuthorityAnswers.failed(request, failure));
        });
    }

    /** Whether this is a new bucket that could get a number that a recovery has forgotten, unless the level rises. */
    private boolean mayInherit(Command command) {
        AuthorityState state = authority.authority().state();
        return command instanceof Command.DeclareBucket
                && state.charter().generation() > 1
                && state.canEnable(Feature.SKIPPED_NUMBERS);
    }

    /** The command leaves this node only at its feature level, because an older Raft leader could not read it. */
    private static Future<byte[]> atLevelOf(Feature needed, Decisions decisions, Command command) {
        return decisions
                .present()
                .compose(now -> now.state().features().contains(needed)
                        ? Future.succeededFuture()
                        : raiseFor(command, needed, now, decisions))
                .compose(ready -> decisions.decide(command))
                .map(RingOrder::done);
    }

    /** A raise ends the way back to an older release. Only a valid bucket is worth that. */
    private static Future<Void> raiseFor(Command command, Feature needed, AuthorityView now, Decisions decisions) {
        if (command instanceof Command.DeclareLost) {
            throw new Refused(Problem.of(
                    409,
                    "nodes_too_old",
                    "onlyIfSafe needs feature level 10, which begins an hour after all nodes were upgraded"));
        }
        if (command instanceof Command.MoveHome) {
            throw new Refused(Problem.of(
                    409,
                    "nodes_too_old",
                    "moving a shard's home (coordinating replica) needs feature level"
                            + " 9, which begins an hour after all nodes were upgraded"));
        }
        StateDraft raised = new StateDraft(now.state());
        raised.featureLevel = needed.level();
        Decisions.rehearse(raised.toState(), now.applied(), command);
        return decisions.raise(needed).mapEmpty();
    }

    static long session(HttpServerRequest request) {
        List<String> sent = request.headers().getAll(SESSION);
        if (sent.isEmpty()) {
            return 0;
        }
        String number = String.join(", ", sent);
        if (!number.matches("[1-9][0-9]{0,17}")) {
            throw Refused.badRequest("header " + SESSION + " is \"" + number
                    + "\"; send it once, with the number that POST /admin/v1/operator/sessions returned");
        }
        return Long.parseLong(number);
    }
}
