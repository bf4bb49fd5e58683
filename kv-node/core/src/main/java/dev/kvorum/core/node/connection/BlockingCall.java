package dev.kvorum.core.node.connection;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.pubsub.BlockedCommand;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.function.Consumer;

/** Runs one {@link BlockedCommand} for its connection: submits its tries, keeps its timer and releases its receipts. */
public final class BlockingCall {
    private static final int RELEASE_ATTEMPTS = 3;
    private static final int RELEASE_AGAIN_MS = 1_000;

    /** The shell's part. {@link #request} and {@link #join} may throw a {@link CommandError}, which ends the call. */
    public interface Client {
        /** The request for one try, with the user's present permissions. */
        ClientRequest request(Words words);

        /** Joins the broker's lines of the command's keys. */
        void join();

        void stepBack();

        /** Leaves the lines. Called once, and then {@link #end} or {@link #fail} unless the connection has closed. */
        void leave(long workedNs);

        /** Must queue the reply, whatever its size, and {@linkplain Connection#release release} the connection. */
        void end(Answer answer);

        void fail(Failed failed);
    }

    private final Shell shell;
    private final Pipeline pipeline;
    private final BlockedCommand command;
    private final Client client;
    private Runnable cancelTimer = () -> {};
    private long workedNs;
    private boolean isDriving;
    private boolean isOver;

    BlockingCall(Shell shell, Pipeline pipeline, BlockedCommand command, Client client) {
        this.shell = shell;
        this.pipeline = pipeline;
        this.command = command;
        this.client = client;
    }

    boolean isBlocked() {
        return !isOver && command.hasJoined();
    }

    boolean wasServed() {
        return command.servedKey() != null;
    }

    void onWake(Topic key, WakeCause cause) {
        command.onWake(key, cause);
        drive();
    }

    void stop(Answer answer) {
        command.stop(answer);
        drive();
    }

    void onClientLeft() {
        command.onClientLeft();
    }

    void onClientGone() {
        command.onClientGone();
    }

    void abandon() {
        onClientLeft();
        becomeOver();
    }

    /** A reply may come while its request is being submitted. The running loop then goes on with it. */
    void drive() {
        if (isDriving) {
            return;
        }
        isDriving = true;
        try {
            while (isDriving && !isOver) {
                perform(command.next(shell.nowMs()));
            }
        } catch (CommandError error) {
            perform(new BlockedCommand.End(Answer.error(error.line())));
        }
    }

    private void perform(BlockedCommand.Next next) {
        switch (next) {
            case BlockedCommand.Try(Words words, RequestId id) ->
                submit(client.request(words).withId(id));
            case BlockedCommand.Join() -> client.join();
            case BlockedCommand.StepBack() -> client.stepBack();
            case BlockedCommand.Rest(long untilMs) -> restUntil(untilMs);
            case BlockedCommand.End(Answer answer) -> {
                becomeOver();
                client.end(answer);
            }
            case BlockedCommand.Fail(Failed failed) -> {
                becomeOver();
                client.fail(failed);
            }
        }
    }

    private void submit(ClientRequest request) {
        long startNs = shell.nowNs();
        Store store = (sent, sink) -> submitUntilClientLeaves(sent, BlockedCommand.NEVER, sink);
        pipeline.submitTry(store, request.asTry(), command.isInDoubt(), reply -> {
            workedNs += shell.nowNs() - startNs;
            if (request.id() != null && BlockedCommand.leavesReceipt(reply)) {
                release(Programs.release(request), RELEASE_ATTEMPTS);
            }
            command.onReply(shell.nowMs(), reply);
            drive();
        });
    }

    /**
     * A try that outlasts a failover would otherwise take an element that was pushed after its client had left. The
     * timeout begins again when the try is first handed back, because a leader may have prolonged it.
     */
    private void submitUntilClientLeaves(ClientRequest request, long deadlineMs, Consumer<ClientReply> sink) {
        shell.submit(request, reply -> {
            long nowMs = shell.nowMs();
            int leftMs = (int) (Math.min(deadlineMs, nowMs + request.timeoutMs()) - nowMs);
            if (reply.equals(Failed.HANDED_BACK) && leftMs > 0 && !command.hasClientLeft()) {
                submitUntilClientLeaves(request.withTimeoutMs(leftMs), nowMs + leftMs, sink);
            } else {
                sink.accept(reply);
            }
        });
    }

    /** The receipt holds the popped element, and would keep it on the disks until it expires. */
    private void release(ClientRequest release, int attempts) {
        shell.submit(release, reply -> {
            if (reply.failure() != null && attempts > 1) {
                shell.after(RELEASE_AGAIN_MS, () -> release(release, attempts - 1));
            }
        });
    }

    private void restUntil(long untilMs) {
        isDriving = false;
        cancelTimer.run();
        if (untilMs != BlockedCommand.NEVER) {
            cancelTimer = shell.after(Math.max(1, untilMs - shell.nowMs()), this::drive);
        }
    }

    private void becomeOver() {
        if (!isOver) {
            isOver = true;
            cancelTimer.run();
            client.leave(workedNs);
        }
    }
}
