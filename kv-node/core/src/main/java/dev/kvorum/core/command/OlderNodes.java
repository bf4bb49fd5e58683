package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import org.jspecify.annotations.Nullable;

/**
 * Forwarding below feature level 9. There a home answers each write with the previous object, and the node that has
 * forwarded the write computes the result from it.
 */
public final class OlderNodes {

    /** The answer to a request for which {@link #understand} is false. */
    public static final Failed TOO_OLD = Failed.notApplied(
            ErrorCode.NODES_TOO_OLD, "idempotency keys and transactions need feature level 9: update all nodes");

    /** The answer below feature level 10 if {@link #hasCall} is true. */
    public static final Failed NO_CALLS =
            Failed.notApplied(ErrorCode.NODES_TOO_OLD, "this command needs feature level 10: update all nodes");

    private OlderNodes() {}

    public static boolean hasCall(Operation operation) {
        return operation instanceof Operation.Program program
                ? program.steps().stream().anyMatch(step -> hasCall(step.operation()))
                : operation instanceof Operation.Call;
    }

    /** Why the nodes of this cluster cannot take one of the request's keys; null if they can. */
    public static @Nullable Failed refusalOfKeys(ClientRequest request, KeyLimit limit) {
        if (limit == KeyLimit.WIDE) {
            return null;
        }
        for (Key key : Programs.named(request.key(), request.operation())) {
            Failed refusal = limit.refusal(key.bytes().length);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    public static boolean understand(ClientRequest request) {
        return request.operation() instanceof Operation.Read
                || (request.id() == null && !Programs.isProgram(request.operation()));
    }

    /** A request that they {@link #understand}, in the form that they read. */
    public static ClientRequest asked(ClientRequest request) {
        Operation operation = request.operation().plain() instanceof Operation.Write write
                ? new Operation.WithPrevious(write)
                : request.operation();
        return new ClientRequest(
                request.key(),
                operation,
                request.levels(),
                request.context(),
                request.contextHlc(),
                request.timeoutMs());
    }

    /** The reply with its result, if it has come without one. */
    public static ClientReply completed(ClientRequest request, ClientReply reply) {
        if (!(reply instanceof ClientReply.Written it && request.operation() instanceof Operation.Write write)) {
            return reply;
        }
        KvObject before = it.before();
        if (before == null || !understand(request)) {
            return reply;
        }
        Edit edit = WriteRules.of(write, request.key(), before, it.nowHlcMs(), Host.PLAIN);
        Result result = edit == null ? it.result() : WriteRules.result(write, edit, before, it.nowHlcMs());
        return new ClientReply.Written(
                it.context(), it.contextHlc(), it.digest(), result, it.nowHlcMs(), it.achieved(), before);
    }
}
