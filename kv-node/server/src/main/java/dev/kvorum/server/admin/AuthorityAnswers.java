package dev.kvorum.server.admin;

import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;

/** Turns decisions of the authority into HTTP answers. */
final class AuthorityAnswers {

    private static final int RETRY_MS = 1_000;

    private AuthorityAnswers() {}

    static void send(HttpServerRequest request, Decision decision) {
        switch (decision) {
            case Decision.Answered(var ignored, CommandResult.Refused(RefusalCode code, String detail)) ->
                Answers.problem(request, problem(code, detail));
            case Decision.Answered(long index, CommandResult answer) -> Answers.json(request, document(index, answer));
            case Decision.Unanswered(Trouble trouble, Outcome outcome) ->
                Answers.problem(request, problem(trouble, outcome));
        }
    }

    /**
     * Answers 503 when this node cannot submit commands to the authority, because it has not joined a cluster yet or is
     * shutting down.
     */
    static void failed(HttpServerRequest request, Throwable failure) {
        Answers.problem(
                request,
                new Problem(
                        503,
                        ErrorCode.STARTING.word(),
                        "this node cannot take metadata (authority) requests now: " + failure.getMessage()
                                + "; try another node",
                        Outcome.NOT_APPLIED,
                        RETRY_MS));
    }

    /**
     * Returns the authority's answer if the command was carried out. Throws {@link Refused} if the command was rejected
     * or got no answer.
     */
    static Decision.Answered accepted(Decision decision) {
        return switch (decision) {
            case Decision.Answered(var _, CommandResult.Refused(RefusalCode code, String detail)) ->
                throw new Refused(problem(code, detail));
            case Decision.Answered answered -> answered;
            case Decision.Unanswered(Trouble trouble, Outcome outcome) -> throw new Refused(problem(trouble, outcome));
        };
    }

    static byte[] document(long index, CommandResult answer) {
        JsonText json = new JsonText().beginObject();
        switch (answer) {
            case CommandResult.Done(long epoch) -> json.field("epoch", epoch);
            case CommandResult.SessionOpened(long number) -> json.field("session", number);
            case CommandResult.UserKept(long revision) -> json.field("revision", revision);
            case CommandResult.LossAccepted(int shard, var without) -> {
                json.field("shard", shard).name("without").beginArray();
                without.forEach(node -> json.value(node.toString()));
                json.endArray();
            }
            case CommandResult.Registered ignored ->
                throw new IllegalStateException("the admin API registers no nodes");
            case CommandResult.Refused ignored -> throw new IllegalStateException("a refusal is a problem");
        }
        return json.field("index", index).endObject().toBytes();
    }

    private static Problem problem(RefusalCode code, String detail) {
        int status = statusOf(code);
        return new Problem(status, code.word(), detail, Outcome.NOT_APPLIED, status == 503 ? RETRY_MS : 0);
    }

    /**
     * The HTTP status for a command that the authority has rejected. Most rejections are conflicts with the cluster's
     * present state, and get 409.
     */
    private static int statusOf(RefusalCode code) {
        if (code == RefusalCode.BAD_REQUEST) {
            return 400;
        }
        if (code == RefusalCode.NODE_UNKNOWN || code == RefusalCode.BUCKET_UNKNOWN) {
            return 404;
        }
        return code == RefusalCode.NOT_FOUNDED ? 503 : 409;
    }

    private static Problem problem(Trouble trouble, Outcome outcome) {
        return switch (trouble) {
            case TIMEOUT ->
                new Problem(
                        503,
                        ErrorCode.TIMEOUT.word(),
                        "timed out reaching the metadata leader (authority); check leader and"
                                + " voters in GET /admin/v1/ring on each node, then try again"
                                + (outcome == Outcome.UNKNOWN ? ": the request is safe to repeat" : ""),
                        outcome,
                        RETRY_MS);
            case OVERLOADED ->
                new Problem(
                        503,
                        ErrorCode.OVERLOADED.word(),
                        "too many metadata (authority) requests are queued on"
                                + " this node; try again, or try another node",
                        outcome,
                        RETRY_MS);
        };
    }
}
