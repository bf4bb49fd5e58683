package dev.kvorum.core.node.connection;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The shell of one {@link Connection} to a full Redis bucket, on virtual time. Its client reads each reply at once. */
final class RefusingServer implements Shell {
    private static final BucketSettings BUCKET = BucketSettings.redis("default");
    private static final ClientRequest WRITE = SampleRequests.of(
                    new Key(0, new byte[1]), new Operation.Delete(Condition.NONE), 2, 2)
            .withTimeoutMs(900);

    private record Limits(int respPipelineDepth, int outputBufferBytes, int halfRequestTimeoutMs, int idleTimeoutMs)
            implements ConnectionLimits {}

    private record Timer(long dueUs, long number, Runnable task) {}

    ClientReply.Failed refusal = ClientReply.Failed.notApplied(ErrorCode.BUCKET_FULL, "the bucket is full");
    int delayMs;

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueUs).thenComparingLong(Timer::number));
    private final Presence presence = new Presence(new LoopStalls(), 0, () -> false);
    private final Gate gate = new Gate(new GateConfig(256, 32 << 20), 0);
    private final Connection connection = new Connection(this, new Commands(), new Socket(), new AmpleMemory());
    private Runnable inNextCommand = () -> {};
    private long nowUs;
    private long lastTimer;
    private int unparsed;
    private int submitted;
    private int replies;
    private boolean hasEnded;
    private boolean hasFailedUnanswered;

    void receiveWrite() {
        connection.onBytes(() -> unparsed++);
    }

    /** The event comes while the parser has the next command's bytes, and has not consumed them yet. */
    void interruptNextCommand(Runnable event) {
        inNextCommand = event;
    }

    void passTime(long timeUs) {
        long endUs = nowUs + timeUs;
        while (!timers.isEmpty() && timers.element().dueUs <= endUs) {
            Timer due = timers.remove();
            nowUs = due.dueUs;
            due.task.run();
        }
        nowUs = endUs;
    }

    int submitted() {
        return submitted;
    }

    int replies() {
        return replies;
    }

    Connection connection() {
        return connection;
    }

    boolean hasFailedUnanswered() {
        return hasFailedUnanswered;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        submitted++;
        if (delayMs == 0) {
            sink.accept(refusal);
        } else {
            var _ = after(delayMs, () -> sink.accept(refusal));
        }
    }

    @Override
    public long nowNs() {
        return nowUs * 1_000;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        var timer = new Timer(nowUs + delayMs * 1_000, ++lastTimer, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public void awaitEndOfLoopTurn() {
        timers.add(new Timer(nowUs, ++lastTimer, connection::onLoopTurnEnded));
    }

    @Override
    public ConnectionLimits limits() {
        return new Limits(1_024, 262_144, 15_000, 0);
    }

    @Override
    public int pipelinePauseMs() {
        return 50;
    }

    @Override
    public Presence presence() {
        return presence;
    }

    @Override
    public Gate gate() {
        return gate;
    }

    @Override
    public int sender() {
        return 1;
    }

    @Override
    public BucketSettings bucketOf(Key key) {
        return BUCKET;
    }

    @Override
    public int replicationFactor() {
        return 3;
    }

    @Override
    public void onFinished(Operation operation, ClientReply reply, long startNs, long endNs) {}

    @Override
    public void onStalled(long stalledMs) {}

    @Override
    public void onBug(Throwable bug) {
        throw new AssertionError(bug);
    }

    private final class Reply extends PendingReply {
        private boolean isDone;

        @Override
        protected boolean isDone() {
            return isDone;
        }

        @Override
        protected boolean write() {
            replies++;
            return true;
        }
    }

    private final class Commands implements Input {
        @Override
        public Attempt runNext() {
            Runnable event = inNextCommand;
            inNextCommand = () -> {};
            event.run();
            unparsed--;
            var reply = new Reply();
            connection.replies().add(reply);
            connection.pipeline().submit(WRITE, _ -> reply.isDone = true);
            return Attempt.PROGRESSED;
        }

        @Override
        public boolean isEmpty() {
            return unparsed == 0;
        }

        @Override
        public boolean isInCommand() {
            return false;
        }

        @Override
        public boolean hasUndelivered() {
            return false;
        }

        @Override
        public boolean isDelayed() {
            return false;
        }

        @Override
        public boolean awaitsLoopTurn() {
            return false;
        }

        @Override
        public void keepRest() {}

        @Override
        public void discard() {
            unparsed = 0;
        }

        @Override
        public void pause() {}

        @Override
        public void resume() {}
    }

    private final class Socket implements Output {
        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public boolean isStreaming() {
            return false;
        }

        @Override
        public long stalledMs() {
            return -1;
        }

        @Override
        public void awaitProgress() {}

        @Override
        public void afterWriting() {}

        @Override
        public void flush() {}

        @Override
        public boolean isFlushed() {
            return true;
        }

        @Override
        public boolean mayBeInTransit() {
            return false;
        }

        @Override
        public void failUnanswered() {
            hasFailedUnanswered = true;
        }

        @Override
        public void shutdown() {
            hasEnded = true;
        }

        @Override
        public void close() {
            hasEnded = true;
        }

        @Override
        public void abort() {
            throw new AssertionError("the connection was reset");
        }
    }

    private static final class AmpleMemory implements ClientMemory {
        @Override
        public boolean tryResize(long bytes) {
            return true;
        }

        @Override
        public boolean tryResizeIntoReserve(long bytes) {
            return true;
        }

        @Override
        public void resize(long bytes) {}

        @Override
        public boolean hasSpareForInput() {
            return true;
        }

        @Override
        public boolean hasSpareForLoading() {
            return true;
        }

        @Override
        public boolean isTight() {
            return false;
        }

        @Override
        public boolean isShort() {
            return false;
        }

        @Override
        public boolean isOverdrawn() {
            return false;
        }
    }
}
