package dev.kvorum.core.node.connection;

import dev.kvorum.core.pubsub.BlockedCommand;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.step.Invariants;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client. It decides when the next command runs, when a reply is written, and when the socket is
 * read or closed. The methods {@code onX} are the events of the shell; the other public ones are for commands. All are
 * called on one thread. A command must not cause an event that runs further commands, such as {@link #onReady}.
 */
public final class Connection {
    /** For so many times {@code halfRequestTimeoutMs}, the reply to a write is kept although memory is short. */
    private static final int TIMEOUTS_FOR_WRITES = 4;

    /** A stopping node keeps a lingering connection for so long, because a reset would destroy its last replies. */
    private static final int MIN_LINGER_MS = 1_000;

    /** A client that shuts down so soon after its last command, as nc does, still wants an element that is there. */
    private static final int PROMPT_SHUTDOWN_MS = 40;

    /** For so long after it has got an element, a worker pops without a probe, which would slow it down. */
    private static final int BUSY_WORKER_MS = 1_000;

    /** How often a write asks again whether its client is present. */
    private static final int DOUBT_MS = 10;

    private enum State {
        OPEN,
        /** No further command runs. Those that have begun are answered. */
        ENDING,
        /** All is answered, and what the client still sends is discarded. */
        LINGERING,
        /** The socket closes when the client has taken the last replies. */
        CLOSING,
        CLOSED
    }

    private final Shell shell;
    private final Input input;
    private final Output output;
    private final ClientMemory budget;
    private final ReplyQueue replies = new ReplyQueue();
    private final ReplyMemory memory;
    private final BrokenPipeline broken;
    private final Pipeline pipeline;
    private final Intake intake;
    private State state = State.OPEN;

    /** The command that will {@linkplain #runAlone run alone}, while it waits for earlier replies. */
    private @Nullable Runnable next;

    private @Nullable BlockingCall blocking;
    private long lastReadMs;
    private long lastBytesMs;
    private long busyUntilMs = Long.MIN_VALUE;
    private long lingersSinceMs;
    private long writesDelivered;
    private boolean runsAlone;
    private boolean isInTurn;
    private boolean isRunningCommands;
    private boolean isWriting;
    private boolean isFlushDue;
    private boolean isHeld;
    private boolean isHalfClosed;
    private boolean isLeaving;
    private boolean isOverdue;
    private boolean isInterrupted;
    private boolean hasFailedUnanswered;
    private boolean isBrokenOff;
    private boolean mayStillSend;
    private boolean isClientGone;

    public Connection(Shell shell, Input input, Output output, ClientMemory budget) {
        this.shell = shell;
        this.input = input;
        this.output = output;
        this.budget = budget;
        this.lastReadMs = shell.nowMs();
        this.memory = new ReplyMemory(output, budget, shell.limits().outputBufferBytes());
        this.broken = new BrokenPipeline(shell, replies, this::onReady);
        this.intake = new Intake(shell, input, output, budget, broken);
        this.pipeline = new Pipeline(shell, memory, broken, new Pipeline.Listener() {
            @Override
            public boolean readsOn() {
                return isRunningCommands && !input.isEmpty();
            }

            @Override
            public void onProgress() {
                advance();
            }
        });
    }

    public Pipeline pipeline() {
        return pipeline;
    }

    public ReplyQueue replies() {
        return replies;
    }

    public ReplyMemory memory() {
        return memory;
    }

    public long lastReadMs() {
        return lastReadMs;
    }

    /** Whether further commands will run. */
    public boolean isOpen() {
        return state == State.OPEN;
    }

    public boolean isClosed() {
        return state == State.CLOSED;
    }

    /** Whether the next command has to wait. */
    public boolean isHeld() {
        return isHeld;
    }

    public boolean runsAlone() {
        return runsAlone;
    }

    public boolean isBlocked() {
        return blocking != null && blocking.isBlocked();
    }

    /** False once the client has stopped sending, or the node or the connection stops. */
    public boolean mayWait() {
        return !isHalfClosed && !isLeaving && !pipeline.isStopped();
    }

    /** Whether all that the client has sent is answered. */
    public boolean isServed() {
        return isOpen() && !isHeld && !input.hasCommands() && !input.hasUndelivered() && owesNothing();
    }

    /** Whether replies are on their way, and the socket has not refused them for this long. */
    public boolean isSendingReplies(long pauseMs) {
        boolean owesErrors = broken.lastsUntilPause() && (isOpen() || state == State.ENDING);
        boolean mayBeInTransit = state == State.LINGERING && shell.nowMs() - lingersSinceMs < MIN_LINGER_MS;
        return (!owesNothing() || owesErrors || mayBeInTransit) && output.stalledMs() < pauseMs;
    }

    /** Whether a write may overtake, or has overtaken, the request that the store is just answering. */
    public boolean runsSideBySide() {
        return pipeline.inFlight().hasSeveral() || !mayBreakOff();
    }

    /** Is true until the replies that are due now have been fetched. None leaves the queue while one is streamed. */
    public BooleanSupplier owesPresentReplies() {
        long last = replies.added() + (blocking == null ? 0 : 1);
        return () -> !isClosed() && (replies.removed() < last || (replies.removed() == last && !output.isFlushed()));
    }

    /** Whether the present command may write its reply, without a place in the queue. */
    public boolean mayWriteAtOnce() {
        return replies.isEmpty() && !broken.isOn() && takesReplies();
    }

    /** Bytes have arrived. Unless they are to be discarded, {@code append} is asked to add them to the input. */
    public void onBytes(Runnable append) {
        requireNoTurn();
        lastReadMs = shell.nowMs();
        if (!isOpen()) {
            mayStillSend = true;
            return;
        }
        pipeline.onBytes();
        if (hasUnbegunCommands()) {
            broken.onBytesBehindCommands(lastReadMs);
        } else {
            broken.onBytes(lastReadMs, output.unsentBytes());
            if (broken.isEndlessAndDense()) {
                interrupt();
                return;
            }
        }
        append.run();
        if (isHeld && isOpen()) {
            input.keepRest();
            advance();
            holdIntake();
        } else {
            turn();
        }
        lastBytesMs = shell.nowMs();
    }

    /** The client has shut down its sending side. The commands that it has sent still run, but see C7. */
    public void onHalfClosed() {
        isHalfClosed = true;
        isClientGone = shell.nowMs() - lastBytesMs > PROMPT_SHUTDOWN_MS && !input.hasUndelivered();
        if (blocking != null) {
            blocking.onClientLeft();
            if (isClientGone) {
                blocking.onClientGone();
            }
        }
        if (isBlocked()) {
            // A client that has gone looks the same, and its further pops would lose their elements.
            endWhenAnswered();
        }
        unblock(Answer.NIL_ARRAY);
        onReady();
    }

    /** The socket has taken replies, or something else has happened for which the connection may have waited. */
    public void onReady() {
        pipeline.resume();
        advance();
        goOn();
    }

    /** The replies of one turn of the event loop leave together. */
    public void onLoopTurnEnded() {
        isFlushDue = false;
        goOn();
    }

    public void onWake(Topic key, WakeCause cause) {
        if (blocking != null) {
            blocking.onWake(key, cause);
        }
    }

    /** The client waits for messages, and so is not idle although it sends nothing. */
    public void onListening() {
        lastReadMs = shell.nowMs();
    }

    /** Called about once a second. No event says that other clients have given memory back. */
    public void onTick() {
        long nowMs = shell.nowMs();
        lastReadMs = runsAlone ? nowMs : lastReadMs;
        int idleMs = shell.limits().idleTimeoutMs();
        if (replies.isEmpty() && idleMs > 0 && nowMs - lastReadMs > idleMs) {
            endWhenAnswered();
        }
        if (state == State.LINGERING && nowMs - lingersSinceMs > shell.limits().halfRequestTimeoutMs()) {
            becomeClosing();
        }
        if (!isServed()) {
            lookAtStall();
        }
    }

    /** The node stops: the connection closes when everything that the client has sent is answered. */
    public void onNodeStopping() {
        isLeaving = true;
        unblock(Answer.NIL_ARRAY);
        flush();
    }

    /**
     * The client has not paused since {@link #onNodeStopping}. Its further commands stay unanswered, unless a write
     * that has begun fails: then they get their errors too (C6).
     */
    public void onCloseOverdue() {
        isOverdue = true;
        mayStillSend = true;
        onNodeStopping();
    }

    /** The socket has closed. What has not reached the store by now never will (C3). */
    public void onClosed() {
        state = State.CLOSED;
        next = null;
        input.discard();
        memory.close();
        if (blocking != null) {
            blocking.abandon();
        }
        pipeline.close();
        advance();
    }

    /** Runs the present command when all earlier ones are answered. Later ones wait for {@link #release}. */
    public void runAlone(Runnable command) {
        runsAlone = true;
        next = command;
        beginAlone();
    }

    /** Like {@link #runAlone}, for a command that must have no effect behind a write that has failed (C2). */
    public void writeAlone(BucketSettings bucket, Runnable command, Consumer<Failed> refuse) {
        runAlone(() -> {
            if (broken.isOn() && BrokenPipeline.concerns(bucket)) {
                refuse.accept(broken.refuse());
            } else {
                ifPresent(command, refuse);
            }
        });
    }

    /** Runs a write that does not pass the store, now or after a few ticks, unless its client has gone (C7). */
    public void ifPresent(Runnable write, Consumer<Failed> refuse) {
        switch (shell.presence().state(shell.nowMs())) {
            case PRESENT -> write.run();
            case GONE -> refuse.accept(Presence.ABANDONED);
            case IN_DOUBT -> {
                var _ = shell.after(DOUBT_MS, () -> {
                    if (pipeline.isStopped()) {
                        refuse.accept(Pipeline.STOPPED);
                    } else {
                        ifPresent(write, refuse);
                    }
                });
            }
        }
    }

    /** Lets later commands wait until the present one, which has queued its reply, is answered. */
    public void holdUntilAnswered() {
        runsAlone = true;
        replies.afterAll(() -> runsAlone = false);
    }

    /** The command that ran alone has queued its reply. */
    public void release() {
        runsAlone = false;
        if (blocking != null) {
            busyUntilMs = blocking.wasServed() ? shell.nowMs() + BUSY_WORKER_MS : Long.MIN_VALUE;
        }
        blocking = null;
        advance();
        flushLater();
    }

    /** Begins a blocking command, which must be running alone. */
    public void block(BlockedCommand command, BlockingCall.Client client) {
        if (!mayWait()) {
            command.stop(Answer.NIL_ARRAY);
        }
        if (isHalfClosed) {
            command.onClientLeft();
        } else if (shell.nowMs() >= busyUntilMs) {
            command.probeFirst();
        }
        if (isClientGone) {
            command.onClientGone();
        }
        blocking = new BlockingCall(shell, pipeline, command, client);
        blocking.drive();
    }

    /** Ends the wait of a blocking command with this answer, unless a try that is under way finds an element. */
    public void unblock(Answer answer) {
        if (blocking != null) {
            blocking.stop(answer);
        }
    }

    /** Runs no more commands, and closes when those that have begun are answered. */
    public void endWhenAnswered() {
        if (isOpen()) {
            state = State.ENDING;
            flushLater();
        }
    }

    /** Like {@link #endWhenAnswered}, if the client may send the rest of its pipeline again elsewhere (C6). */
    public void interrupt() {
        isInterrupted |= isOpen();
        endWhenAnswered();
    }

    /** Like {@link #interrupt}, but requests that have not reached the store are refused. */
    public void stop() {
        pipeline.inFlight().stop();
        runsAlone &= next == null;
        next = null;
        interrupt();
        unblock(Answer.NIL_ARRAY);
        flushLater();
    }

    /** Whether no reply to an applied write would be lost by {@link #breakOff} (C1). */
    public boolean mayBreakOff() {
        return !owesWrites() || !replies.hasAppliedWriteBehindFirst();
    }

    /** Closes in place of the reply that is being written. A later one would be taken for it, so none follows. */
    public void breakOff() {
        isBrokenOff = true;
        stop();
    }

    /** Disconnects a client that is too slow. It can still read the replies to its writes (C1). */
    public void expel() {
        if (owesWrites()) {
            stop();
        } else {
            abort();
        }
    }

    /** Closes at once. */
    public void abort() {
        if (!isClosed()) {
            onClosed();
            output.abort();
        }
    }

    /** Calls the listener as soon as no request of this closed or stopped connection is in flight (C3). */
    public void whenSettled(Consumer<Settled> listener) {
        pipeline.inFlight().whenSettled(listener);
    }

    /** Writes the replies that are complete, in the order of their commands, as far as the output has room. */
    public void advance() {
        if (isWriting) {
            return;
        }
        isWriting = true;
        try {
            if (writeComplete() || isHeld || broken.awaitsPause() || state == State.ENDING) {
                flushLater();
            }
            output.afterWriting();
        } finally {
            isWriting = false;
        }
    }

    private boolean writeComplete() {
        boolean hasWritten = false;
        for (PendingReply first = replies.first(); first != null && first.isDone(); first = replies.first()) {
            if (takesReplies()) {
                if (memory.isOutputFull() || mustWithhold()) {
                    break;
                }
                hasWritten = true;
                if (!first.write()) {
                    break;
                }
            }
            replies.removeFirst();
        }
        return hasWritten;
    }

    private boolean takesReplies() {
        return (state == State.OPEN || state == State.ENDING) && !isBrokenOff;
    }

    /** After a stop, only the requests in flight can tell whether the connection {@link #mayBreakOff}. */
    private boolean mustWithhold() {
        if (pipeline.isStopped()) {
            return !pipeline.inFlight().isEmpty();
        }
        return replies.size() == 1 && awaitsPause();
    }

    private boolean awaitsPause() {
        return broken.awaitsPause() && isOpen() && !hasUnbegunCommands();
    }

    private boolean hasUnbegunCommands() {
        return next != null || input.hasCommands();
    }

    private void flushLater() {
        if (!isRunningCommands && !isFlushDue && !isClosed()) {
            isFlushDue = true;
            shell.awaitEndOfLoopTurn();
        }
    }

    private void goOn() {
        requireNoTurn();
        if (isClosed()) {
            return;
        }
        pipeline.inFlight().resume();
        beginAlone();
        if (!isOpen() || (isHeld && !mustHold())) {
            turn();
            return;
        }
        flush();
        if (isHeld) {
            holdIntake();
        }
    }

    private void beginAlone() {
        Runnable command = next;
        if (command != null && replies.isEmpty()) {
            next = null;
            pipeline.beginTurn();
            command.run();
        }
    }

    /** Runs the commands that have arrived, as far as the limits allow. */
    private void turn() {
        isInTurn = true;
        boolean hasMore;
        try {
            hasMore = runWhileRoomLasts();
        } finally {
            isInTurn = false;
        }
        endTurn(hasMore);
    }

    /** A second turn would parse the bytes that the first is just consuming, and could corrupt a value. */
    private void requireNoTurn() {
        Invariants.check(!isInTurn, "a connection got an event within its own turn");
    }

    private boolean runWhileRoomLasts() {
        pipeline.beginTurn();
        boolean hasMore;
        do {
            isRunningCommands = true;
            try {
                hasMore = runCommands();
                advance();
            } finally {
                isRunningCommands = false;
                // An immediate answer must count as one after the turn, or a command that waits for it would never run.
                pipeline.endTurn();
            }
            beginAlone();
            output.flush();
        } while (hasMore && !mustHold());
        return hasMore;
    }

    /** Returns true if some commands may be left because a limit was reached. */
    private boolean runCommands() {
        while (isOpen() && !input.isEmpty()) {
            Input.Attempt attempt = mustHold() ? Input.Attempt.DELAYED : input.runNext();
            if (attempt != Input.Attempt.PROGRESSED) {
                return attempt == Input.Attempt.DELAYED;
            }
        }
        return false;
    }

    private void endTurn(boolean hasMore) {
        // Another loop may just have freed memory. Commands that are left must still be resumed.
        isHeld = hasMore || mustHold();
        if (isOpen()) {
            input.keepRest();
        }
        if (!isOpen()) {
            mayStillSend |= input.hasCommands() || broken.isOn();
            input.discard();
            isHeld = false;
        }
        // A connection that only waits for its turn is paused when more bytes come, which saves two system calls.
        if (isHeld && !input.awaitsLoopTurn()) {
            holdIntake();
        } else if (!isHeld) {
            intake.flow();
        }
        flush();
    }

    private boolean mustHold() {
        // Pausing a socket costs two system calls, so under load pause only a client that has more input waiting.
        return (!input.isEmpty() && (runsAlone || pipeline.isHeldBack() || awaitsLastReplies()))
                || input.isDelayed()
                || pipeline.isFull()
                || replies.size() >= shell.limits().respPipelineDepth()
                || !memory.hasRoom();
    }

    private boolean awaitsLastReplies() {
        return isOverdue && !broken.lastsUntilPause();
    }

    private void holdIntake() {
        intake.hold(this::lookAtStall);
    }

    private void flush() {
        output.flush();
        writesDelivered = owesNothing() ? pipeline.writesBegun() : writesDelivered;
        if (awaitsPause() && broken.isEndlessAndSilent() && !runsAlone && replies.isEmptyButForOneDone()) {
            interrupt();
        } else if (awaitsLastReplies() && !runsAlone && replies.isEmpty()) {
            interrupt();
        } else if (awaitsPause()) {
            intake.flow();
            broken.watchForPause();
        }
        boolean isAllRead = !isHeld && !input.hasUndelivered();
        boolean isAnswered = !runsAlone && (replies.isEmpty() || isBrokenOff) && output.isFlushed();
        if (isAllRead && (isHalfClosed || (isLeaving && isAnswered && !input.hasCommands())) && isOpen()) {
            endWhenAnswered();
        } else if (state == State.ENDING && isAnswered && pipeline.inFlight().isEmpty()) {
            // Otherwise a request in flight could overwrite what the client writes after reconnecting.
            finish();
        } else if (state == State.LINGERING && isHalfClosed) {
            becomeClosing();
        }
    }

    /** Bytes that reach a closed socket reset the connection, which destroys the replies that are still on the way. */
    private void finish() {
        boolean maySplitPipeline = isInterrupted && !isBrokenOff && broken.lastsUntilPause();
        if (maySplitPipeline && !isHalfClosed && !hasFailedUnanswered) {
            hasFailedUnanswered = true;
            output.failUnanswered();
            flush();
            return;
        }
        boolean mayBeReset = mayStillSend || input.hasCommands() || (isLeaving && output.mayBeInTransit());
        if ((maySplitPipeline || (mayBeReset && pipeline.writesBegun() > 0)) && !isHalfClosed) {
            state = State.LINGERING;
            lingersSinceMs = shell.nowMs();
            output.shutdown();
        } else {
            becomeClosing();
        }
    }

    private void becomeClosing() {
        state = State.CLOSING;
        output.close();
    }

    /** A client that takes no replies must not keep the memory that others need (C4). */
    private void lookAtStall() {
        long stalledMs = isClosed() ? -1 : output.stalledMs();
        long timeoutMs = shell.limits().halfRequestTimeoutMs();
        boolean isTooLong = stalledMs > timeoutMs && budget.isShort();
        if (isTooLong && stalledMs > TIMEOUTS_FOR_WRITES * timeoutMs && pipeline.isStopped()) {
            abort();
        } else if (isTooLong || (stalledMs >= Intake.STALL_MS && budget.isOverdrawn() && !owesWrites())) {
            if (!pipeline.isStopped()) {
                shell.onStalled(stalledMs);
            }
            expel();
        }
        onReady();
    }

    private boolean owesNothing() {
        return replies.isEmpty() && !runsAlone && output.unsentBytes() == 0 && output.isFlushed();
    }

    /** Whether the socket has yet to take the reply to some write. */
    public boolean owesWrites() {
        return pipeline.writesBegun() > writesDelivered;
    }
}
