package dev.kvorum.core.node.connection;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.node.connection.ConnectionOrder.Place;
import dev.kvorum.core.node.connection.KeyOrder.Former;
import dev.kvorum.core.node.wait.OwnWrites;
import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection, from their admission to their answers. Each passes the {@link ConnectionOrder} of a
 * bucket with {@code crossSlot}, then the {@link KeyOrder}, and then {@link InFlight}. A sink must give the reply to
 * its {@link PendingReply}, which has to be queued before the request is submitted.
 */
public final class Pipeline {
    /** The answer to a request that comes too late, because the pipeline {@link #isStopped}. */
    public static final Failed STOPPED = InFlight.STOPPED;

    private static final Failed TIMED_OUT = Failed.notApplied(
            ErrorCode.TIMEOUT, "timed out waiting for an earlier command of this connection on the same key");

    /** How a request on several keys, or one that calls functions, stands to its neighbours with {@code crossSlot}. */
    public enum Kind {
        COMMAND,
        /** A part of a command that is too large for one request. It travels alone. */
        PART,
        TRANSACTION,
        /** A transaction that watches keys or shows versions, and so travels alone. */
        LONE_TRANSACTION
    }

    /** A command that submits its requests a few at a time. No later command begins meanwhile. */
    public interface ManyRequests {
        /** Submits those that {@link #mayBegin}. Returns whether later commands may begin. */
        boolean begin();

        /** The room to reserve at the gate for the others. */
        long unbegunBytes();

        /** The connection has closed. */
        void abandon();
    }

    /** What the pipeline needs of its connection. */
    interface Listener {
        /** Whether the present command was received together with later ones. */
        boolean readsOn();

        void onProgress();
    }

    private final Shell shell;
    private final ReplyMemory memory;
    private final BrokenPipeline broken;
    private final Listener listener;
    private final Caller caller;
    private final InFlight inFlight;
    private final KeyOrder order = new KeyOrder();
    private final ConnectionOrder acrossKeys = new ConnectionOrder();
    private final HeldRequest heldRequest = new HeldRequest();
    private final OwnWrites writes = new OwnWrites();
    private @Nullable ManyRequests unfinished;

    /** The last key for which a read had to wait. Reads of other keys pay nothing for sharing. */
    private @Nullable Key hotKey;

    /** The read that holds {@link #hotKey} now, if it began without waiting. */
    private @Nullable WaitingRead hotRead;

    private long lastNumber;

    /** The requests up to this number were waiting when a write failed before them. */
    private long brokenUpTo;

    private long writesBegun;
    private long arrivals;
    private long turnNs;
    private long answeredNs;
    private int open;

    Pipeline(Shell shell, ReplyMemory memory, BrokenPipeline broken, Listener listener) {
        this.shell = shell;
        this.memory = memory;
        this.broken = broken;
        this.listener = listener;
        this.caller = new Caller(shell.gate());
        this.inFlight = new InFlight(shell, memory, caller);
    }

    /** When the commands that are being carried out were parsed. */
    public long turnNs() {
        return turnNs;
    }

    /** When the last request was answered, which spares its sink a look at the clock. */
    public long answeredNs() {
        return Math.max(answeredNs, turnNs);
    }

    public OwnWrites writes() {
        return writes;
    }

    /** Whether no further request reaches the store. */
    public boolean isStopped() {
        return inFlight.isStopped();
    }

    /** Whether, in this bucket, the writes behind a refused one fail until the client pauses (C2). */
    public boolean failsAsAWhole(BucketSettings bucket) {
        return BrokenPipeline.concerns(bucket) && shell.pipelinePauseMs() > 0;
    }

    /** Asks the gate whether the present command may run. If not, its reply must be {@link Gate#REFUSAL}. */
    public boolean admit(BucketSettings bucket, Operation first) {
        if (caller.admit(turnNs / 1_000_000)) {
            return true;
        }
        shell.onFinished(first, Gate.REFUSAL, turnNs, shell.nowNs());
        if (!first.onlyReads()) {
            onRefused(bucket, Gate.REFUSAL);
        }
        return false;
    }

    /**
     * The present command, which may be a write, has failed outside this class. That does not concern earlier ones.
     *
     * @param bucket null if it is not known
     */
    public void onRefused(@Nullable BucketSettings bucket, Failed failed) {
        if (bucket == null || BrokenPipeline.concerns(bucket)) {
            broken.onFailed(failed);
        }
    }

    /** Submits a request when the connection's earlier ones on the same key have ended, or as its bucket orders it. */
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        enterAlone(new Request(request, shell, sink));
    }

    /** Like {@link #submit}, for one of a command's reads, which need no order among themselves. */
    public void submitBeside(ClientRequest request, Store store, Consumer<ClientReply> sink) {
        enterAlone(new Request(request, store, sink).byKey());
    }

    /** Like {@link #submit}, for a reply that shows no version. The request may share one with its neighbours. */
    public void submitJoined(ClientRequest request, Consumer<ClientReply> sink) {
        enterJoined(new Request(request, shell, sink));
    }

    /** The shell, except that it repeats commands on a whole database while shards are slow. */
    public Store patientStore() {
        return new WholeTries(shell, this::isStopped);
    }

    /** Submits the only request of a command that {@linkplain Connection#runAlone runs alone}. */
    public void submitAlone(ClientRequest request, Consumer<ClientReply> sink) {
        turnNs = shell.nowNs();
        Request one = new Request(request, patientStore(), sink).byKey();
        one.waitsForClient = false;
        enterAlone(one);
    }

    /** Submits a request of a walk over the bucket, which {@linkplain Connection#runAlone runs alone}. */
    public void submitOfWalk(ClientRequest request, Consumer<ClientReply> sink) {
        turnNs = shell.nowNs();
        Request one = new Request(request, shell, sink).byKey();
        one.waitsForClient = false;
        enterJoined(one);
    }

    /**
     * Hands a request to {@code store} when the connection's earlier ones on all these keys have ended. One that joins
     * its neighbours goes to the shell instead.
     */
    public void submitProgram(
            Kind kind, ClientRequest request, Collection<Key> keys, Store store, Consumer<ClientReply> sink) {
        Request one = new Request(request, store, sink);
        if ((kind == Kind.TRANSACTION || kind == Kind.LONE_TRANSACTION) && one.bucket.crossSlot()) {
            one.place = Place.FIXED;
        }
        if (one.place != Place.FIXED) {
            one.weight = keys.size();
            one.lines = one.bucket.oneSlot()
                    ? null
                    : keys.stream().map(KeyOrder::lineOf).toList();
        }
        if (!one.open()) {
            return;
        }
        if (one.takePlace()) {
            order.awaitAll(one.lines(), one);
        } else {
            boolean joins = one.place == Place.FIXED && (kind == Kind.COMMAND || kind == Kind.TRANSACTION);
            one.awaitPlace(joins && one.mayJoin() ? one.joined(acrossKeys.last()) : one);
        }
    }

    /** Lets {@code CLIENT KILL} wait for an effect outside the store, until the returned task runs. */
    public Runnable beginEffect() {
        return inFlight.begin();
    }

    public void submitAll(ManyRequests command) {
        unfinished = command;
        resume();
        listener.onProgress();
    }

    /** Whether a command may submit the request for its next key. */
    public boolean mayBegin(int keysInFlight, int keys) {
        return open < shell.limits().respPipelineDepth() && !caller.holdsNextKey(keysInFlight, keys);
    }

    /** The same if the reply will contain the key's value. */
    public boolean mayBeginValue(int keysInFlight, int keys) {
        return mayBegin(keysInFlight, keys) && memory.hasRoom();
    }

    /** Submits one try of a blocking command. Its failure does not end the command, and so breaks nothing. */
    void submitTry(Store store, ClientRequest request, boolean isRepetition, Consumer<ClientReply> sink) {
        turnNs = shell.nowNs();
        Request one = new Request(
                request, caller.admit(shell.nowMs()) ? store : (_, told) -> told.accept(Gate.REFUSAL), sink);
        one.isOrderedWrite = false;
        one.isRepetition = isRepetition;
        enterAlone(one);
    }

    InFlight inFlight() {
        return inFlight;
    }

    long writesBegun() {
        return writesBegun;
    }

    boolean isFull() {
        return unfinished != null
                || inFlight.hasWaiting()
                || open >= shell.limits().respPipelineDepth();
    }

    /** Whether the next command must wait because too many requests are queued on the event loop. */
    boolean isHeldBack() {
        return caller.holdsNextCommand();
    }

    void onBytes() {
        arrivals++;
    }

    void beginTurn() {
        turnNs = shell.nowNs();
    }

    void endTurn() {
        heldRequest.end();
    }

    /** Goes on with the requests that have waited for room. */
    void resume() {
        inFlight.resume();
        if (unfinished != null) {
            if (unfinished.begin()) {
                unfinished = null;
            }
            // With no request open, the command waits for its client to read, which may never happen.
            caller.reserve(unfinished == null || open == 0 ? 0 : unfinished.unbegunBytes());
        }
    }

    void close() {
        inFlight.stop();
        if (unfinished != null) {
            unfinished.abandon();
            unfinished = null;
        }
        caller.reserve(0);
        inFlight.resume();
    }

    private void enterAlone(Request one) {
        if (!one.open()) {
            return;
        }
        boolean mayShare = one.request.isPlainRead() && !KeyOrder.hasOneLine(one.line);
        if (!one.takePlace()) {
            one.awaitPlace(one);
        } else if (!order.take(one.line)) {
            order.await(one.line, mayShare ? readBehind(one) : one);
        } else if (mayShare && one.line.equals(hotKey)) {
            WaitingRead read = one.shared(null);
            hotRead = read;
            read.begin(Former.ANSWERED);
        } else {
            one.begin(Former.ANSWERED);
        }
    }

    private WaitingRead readBehind(Request one) {
        if (!one.line.equals(hotKey)) {
            hotKey = one.line;
            hotRead = null;
        }
        KeyOrder.Turn last = order.last(one.line);
        return one.shared(last == null ? hotRead : last);
    }

    private void enterJoined(Request one) {
        boolean isFixed = one.place == Place.FIXED;
        boolean hasOneLine = KeyOrder.hasOneLine(one.line);
        if (!(isFixed || hasOneLine || one.request.operation() instanceof Operation.Call) || !one.mayJoin()) {
            enterAlone(one);
            return;
        }
        if (!one.open()) {
            return;
        }
        if (!one.takePlace()) {
            one.awaitPlace(isFixed ? one.joined(acrossKeys.last()) : one);
        } else if (isFixed && listener.readsOn()) {
            one.awaitPlace(one.joined(null));
            heldRequest.hold(one.line, () -> acrossKeys.pass(Former.ANSWERED));
        } else if (!order.take(one.line)) {
            order.await(one.line, one.joined(order.last(one.line)));
        } else if (listener.readsOn() && (hasOneLine || one.isWrite)) {
            // Any replica of a quorum bucket serves a lone read, but joined ones would need the home.
            order.await(one.line, one.joined(null));
            heldRequest.hold(one.line, () -> order.pass(one.line, Former.ANSWERED));
        } else {
            one.begin(Former.ANSWERED);
        }
    }

    /** One request, as its own turn and as the receiver of its answer. */
    private final class Request implements KeyOrder.Turn, Consumer<ClientReply> {
        final long number = ++lastNumber;
        final long startNs = turnNs;
        final ClientRequest request;
        final Store store;
        final Consumer<ClientReply> sink;
        final BucketSettings bucket;
        final Key line;
        final int bytes;
        final boolean isWrite;

        /** Null if it needs only its {@link #line}. */
        @Nullable
        Collection<Key> lines;

        /** Null in a bucket without {@code crossSlot}. */
        @Nullable
        Place place;

        int weight = 1;
        boolean isOrderedWrite;
        boolean isRepetition;
        boolean waitsForClient = true;

        Request(ClientRequest request, Store store, Consumer<ClientReply> sink) {
            Operation operation = request.operation();
            this.request = Programs.isProgram(operation) ? request.from(shell.sender()) : request;
            this.store = store;
            this.sink = sink;
            this.bucket = shell.bucketOf(request.key());
            this.line = KeyOrder.lineOf(request.key());
            this.bytes = Gate.bytesOf(request.key().bytes(), operation);
            this.isWrite = !operation.onlyReads();
            this.isOrderedWrite = isWrite && BrokenPipeline.concerns(bucket);
            this.place = switch (bucket.traits().crossSlot()) {
                case OFF -> null;
                case ORDER_BY_CONNECTION -> Place.FIXED;
                case ORDER_BY_KEY ->
                    Footprint.isOpen(operation) || Footprint.leavesDatabase(operation) ? Place.FIXED : Place.BY_KEY;
            };
        }

        Request byKey() {
            place = place == null ? null : Place.BY_KEY;
            return this;
        }

        Collection<Key> lines() {
            return lines == null ? List.of(line) : lines;
        }

        /** Returns false if the request was refused. */
        boolean open() {
            if (isOrderedWrite && broken.isOn()) {
                Failed refusal = broken.refuse();
                sink.accept(refusal);
                shell.onFinished(request.operation(), refusal, startNs, shell.nowNs());
                listener.onProgress();
                return false;
            }
            open += weight;
            writesBegun += isWrite ? 1 : 0;
            caller.begin(bytes);
            heldRequest.before(request.key(), place);
            return true;
        }

        boolean takePlace() {
            return place == null || acrossKeys.take(place);
        }

        void awaitPlace(KeyOrder.Turn turn) {
            acrossKeys.await(Objects.requireNonNull(place), turn, due -> order.awaitAll(lines(), due));
        }

        /** {@code FUNCTION} runs at a hidden key, which no program on other keys may name. */
        boolean mayJoin() {
            return request.id() == null
                    && !request.explain()
                    && (place == null || !request.key().isHidden());
        }

        KeyOrder.Turn joined(KeyOrder.@Nullable Turn before) {
            return new JoinedRequest(request, this, this::sendJoined, this, before);
        }

        WaitingRead shared(KeyOrder.@Nullable Turn before) {
            return new WaitingRead(request, this, before, told -> former -> begin(former, told), () -> arrivals);
        }

        @Override
        public void begin(Former former) {
            begin(former, this);
        }

        private void begin(Former former, Consumer<ClientReply> told) {
            boolean isBehindFailure = number <= brokenUpTo && BrokenPipeline.concerns(bucket);
            if (isBehindFailure && isOrderedWrite) {
                told.accept(broken.refuse());
            } else if ((isBehindFailure || former == Former.TIMED_OUT)
                    && shell.nowNs() - startNs > request.timeoutMs() * 1_000_000L) {
                told.accept(TIMED_OUT);
            } else {
                send(store, request, told);
            }
        }

        /** After a refusal, each of the joined requests begins alone. */
        private void sendJoined(ClientRequest all, Consumer<ClientReply> told) {
            if (number <= brokenUpTo && !all.operation().onlyReads()) {
                told.accept(Gate.REFUSAL);
            } else {
                send(shell, all.from(shell.sender()), told);
            }
        }

        private void send(Store through, ClientRequest sent, Consumer<ClientReply> told) {
            if (isRepetition) {
                inFlight.sendAgain(through, sent, told);
            } else if (waitsForClient) {
                inFlight.send(through, sent, told);
            } else {
                inFlight.sendNow(through, sent, told);
            }
        }

        @Override
        public void accept(ClientReply reply) {
            long nowNs = shell.nowNs();
            answeredNs = nowNs;
            open -= weight;
            caller.answered(nowNs / 1_000_000, bytes, reply);
            hotRead = hotRead != null && line.equals(hotKey) ? null : hotRead;
            try {
                if (isWrite) {
                    noteWrite(reply);
                }
                sink.accept(isWrite || !broken.isOn() ? reply : withKnownOutcome(reply));
                // The reply is written first, so that the next request sees whether it has filled the output.
                listener.onProgress();
            } catch (Throwable bug) {
                shell.onBug(bug);
            }
            pass(
                    reply instanceof Failed failed && failed.code() == ErrorCode.TIMEOUT
                            ? Former.TIMED_OUT
                            : Former.ANSWERED);
            shell.onFinished(request.operation(), reply, startNs, nowNs);
        }

        /** At an unknown outcome the shell would close, and leave the writes behind this read unanswered (C6). */
        private static ClientReply withKnownOutcome(ClientReply read) {
            return read instanceof Failed failed && failed.outcome() == Outcome.UNKNOWN
                    ? Failed.notApplied(failed.code(), failed.detail())
                    : read;
        }

        private void noteWrite(ClientReply reply) {
            if (isOrderedWrite && reply instanceof Failed failed && broken.onFailed(failed)) {
                brokenUpTo = lastNumber;
            }
            int factor = shell.replicationFactor();
            if (reply.failure() == null && bucket.crossSlot()) {
                Footprint.forEachWritten(
                        request.key(), request.operation(), reply, slots -> writes.onDecided(slots, factor));
            } else {
                writes.onReply(request.key().slot(), reply, factor, startNs / 1_000_000);
            }
        }

        private void pass(Former ended) {
            if (lines == null) {
                order.pass(line, ended);
            } else {
                lines.forEach(key -> order.pass(key, ended));
            }
            if (place != null) {
                acrossKeys.pass(ended);
            }
            if (unfinished != null) {
                resume();
                listener.onProgress();
            }
        }
    }
}
