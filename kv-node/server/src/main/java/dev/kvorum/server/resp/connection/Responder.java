package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;

/** Words the replies of one connection, and puts them into its queue. */
final class Responder {
    /** A reply up to this size that comes from no request is kept without asking for memory. */
    static final int MAX_UNASKED_BYTES = 256 << 10;

    private static final Reply BUSY = Reply.error(ErrorLines.of(Gate.REFUSAL));

    final LoopShell shell;
    final Connection machine;
    final CommandTimer timer;
    private boolean closesAtFailure;

    Responder(LoopShell shell, CommandTimer timer) {
        this.shell = shell;
        this.machine = shell.machine;
        this.timer = timer;
    }

    /** Replies to the present command, which has changed no key. */
    void reply(Reply reply) {
        if (machine.mayWriteAtOnce()) {
            reply.writeTo(shell.output.writer());
        } else {
            later().set(orNoRoom(reply));
        }
    }

    /** Asks the gate whether the present command may run. If this returns false, the command has its reply. */
    boolean admit(CurrentRing.Bucket bucket, Operation first) {
        boolean isAdmitted = machine.pipeline().admit(bucket.settings(), first);
        if (!isAdmitted) {
            reply(BUSY);
        }
        return isAdmitted;
    }

    /** Reserves the present command's place in the order of replies. */
    LaterReply later() {
        var pending = new LaterReply(timer, shell.output, machine.memory());
        pending.enter(machine.replies());
        return pending;
    }

    void answered(LaterReply pending, Reply reply) {
        pending.set(reply);
        try {
            machine.advance();
        } catch (Throwable bug) {
            shell.onBug(bug);
        }
    }

    /** This reply of a command that can be repeated, or an error if there is no memory to keep it. */
    Reply orNoRoom(Reply reply) {
        boolean fits =
                reply.sizeBytes() <= MAX_UNASKED_BYTES || machine.memory().mayKeepInReserve(reply.sizeBytes());
        return fits ? reply : Reply.error(ErrorLines.of(ReplyMemory.NO_ROOM));
    }

    /** A command that a stopped pipeline has turned away gets no error either, even if its reply comes first. */
    Reply failure(ReplyDetail manner, Failed failed) {
        stopIfCloses(manner, failed);
        CurrentRing founded = shell.choices.founded();
        if (failed.code() == ErrorCode.NODES_TOO_OLD && founded != null && founded.awaitsFirstLevel()) {
            return Reply.error(ErrorLines.NEW_CLUSTER);
        }
        Reply error = Reply.error(manner.line(failed));
        return manner == ReplyDetail.REDIS && closesAtFailure ? closingOr(error) : error;
    }

    /** Whether the connection has stopped at an unknown outcome. */
    boolean closesAtFailure() {
        return closesAtFailure;
    }

    /** Closes the connection in place of this error, unless a later write would lose its reply. */
    Reply closingOr(Reply error) {
        return out -> {
            if (machine.mayBreakOff()) {
                machine.breakOff();
            } else {
                error.writeTo(out);
            }
        };
    }

    /** Other errors with an unknown outcome would recur if a library reconnected and sent the command again. */
    void stopIfCloses(ReplyDetail manner, Failed failed) {
        if (manner == ReplyDetail.REDIS
                && failed.outcome() == Outcome.UNKNOWN
                && (failed.code() == ErrorCode.QUORUM_UNAVAILABLE || failed.code() == ErrorCode.TIMEOUT)
                && shell.loop.config().closesAtUnknownOutcome(shell.choices::isSingleServer)) {
            closesAtFailure = true;
            machine.stop();
        }
    }
}
