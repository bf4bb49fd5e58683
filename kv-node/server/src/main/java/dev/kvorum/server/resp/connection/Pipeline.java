package dev.kvorum.server.resp.connection;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.node.wait.OwnWrites;
import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.resp.order.JoinedRequest;
import dev.kvorum.server.resp.order.KeyOrder;
import dev.kvorum.server.resp.order.KeyOrder.Former;
import dev.kvorum.server.resp.order.LibraryFetch;
import dev.kvorum.server.resp.order.WaitingRead;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the requests for keys that one RESP connection has in flight, and reports their size to the event loop's gate.
 */
public final class Pipeline {

    private static final Reply BUSY = Reply.error(ErrorLines.of(Gate.REFUSAL));

    private static final ClientReply STOPPED = ClientReply.Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE, "the connection closes because another of its commands has failed");

    private final RespLoop loop;
    private final Requests admitted;
    private final RespConnection connection;
    private final Caller caller;
    private final KeyOrder order = new KeyOrder();
    private final OwnWrites writes = new OwnWrites();

    /**
     * The multi-key command that still has keys to submit, or null. While there is one, the connection begins no
     * further command.
     */
    private @Nullable ManyKeysReply unfinished;

    /** The last key for which a read had to wait. Reads of other keys pay nothing for sharing. */
    private @Nullable Key hotKey;

    /** The read that holds {@link #hotKey} now, if it began without waiting. */
    private @Nullable WaitingRead hotRead;

    /** Begins the command that runs {@linkplain #alone alone}, while that waits for earlier requests. */
    private @Nullable Promise<Void> emptied;

    /** Closes the connection, while that waits for requests in flight. */
    private @Nullable Runnable closing;

    private boolean stopped;
    private boolean runsAlone;
    private long arrivals;
    private int open;
    private boolean closed;

    Pipeline(RespLoop loop, RespConnection connection) {
        this.loop = loop;
        this.admitted = (request, sink) -> submitUnlessStopped(loop.requests().admitted(), request, sink);
        this.connection = connection;
        this.caller = new Caller(loop.requests().gate());
    }

    /** Whether the pipeline is at its maximum depth, or a command still has keys to submit. */
    boolean isFull() {
        return unfinished != null || runsAlone || open >= loop.config().respPipelineDepth();
    }

    /**
     * Whether this connection must delay its next command, because too many client requests are queued on its event
     * loop.
     */
    boolean isHeldBack() {
        return caller.holdsNextCommand();
    }

    /** Asks the gate whether the present command may run. If this returns false, the command has been refused. */
    public boolean admit(Operation first) {
        if (caller.admit(connection.turnNs() / 1_000_000)) {
            return true;
        }
        loop.meter().finished(first, Gate.REFUSAL, connection.turnNs(), System.nanoTime());
        connection.reply(BUSY);
        return false;
    }

    /** Runs a command on the whole bucket after the connection's earlier requests, and before its later commands. */
    public <T> Future<T> alone(Supplier<Future<T>> command) {
        runsAlone = true;
        Promise<Void> turn = Promise.promise();
        emptied = turn;
        beginAlone();
        return turn.future().compose(empty -> command.get()).andThen(ended -> runsAlone = false);
    }

    private void beginAlone() {
        Promise<Void> turn = emptied;
        if (turn != null && open == 0) {
            emptied = null;
            turn.complete();
        }
    }

    /** Submits one of the requests of an admitted command that runs {@linkplain #alone alone}. */
    public Future<ClientReply> ask(ClientRequest request) {
        long startNs = System.nanoTime();
        Promise<ClientReply> answer = Promise.promise();
        submitJoined(request, reply -> {
            answered(request.key(), request.operation(), reply, startNs);
            answer.complete(reply);
        });
        return answer.future();
    }

    void submitAll(ManyKeysReply pending) {
        unfinished = pending;
        beginUnfinished();
    }

    /** Submits a request when the connection's earlier ones on the same key have ended. */
    void submit(ClientRequest request, ReplySink sink) {
        open++;
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        if (KeyOrder.hasOneLine(request.key())) {
            order.awaitAll(Set.of(KeyOrder.lineOf(request.key())), turn(request, admitted, sink));
        } else if (!order.take(request.key())) {
            order.await(
                    request.key(), request.isPlainRead() ? readBehind(request, sink) : turn(request, admitted, sink));
        } else if (request.key().equals(hotKey) && request.isPlainRead()) {
            WaitingRead read = read(request, sink, null);
            hotRead = read;
            read.begin(Former.ANSWERED);
        } else {
            admitted.submit(request, sink);
        }
    }

    /** Like {@link #submit}, for a reply that shows no version. The request may share one with its neighbours. */
    void submitJoined(ClientRequest request, ReplySink sink) {
        boolean mayJoin = request.operation() instanceof Operation.Call || KeyOrder.hasOneLine(request.key());
        if (!mayJoin || request.id() != null || request.explain()) {
            submit(request, sink);
            return;
        }
        open++;
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        Key line = KeyOrder.lineOf(request.key());
        if (order.take(line)) {
            admitted.submit(signed(request), sink);
        } else {
            order.await(
                    line,
                    new JoinedRequest(
                            request.from(System.identityHashCode(this)),
                            sink,
                            admitted,
                            turn(request, admitted, sink),
                            order.last(line)));
        }
    }

    private WaitingRead readBehind(ClientRequest request, ReplySink sink) {
        if (!request.key().equals(hotKey)) {
            hotKey = request.key();
            hotRead = null;
        }
        KeyOrder.Turn last = order.last(request.key());
        return read(request, sink, last == null ? hotRead : last);
    }

    private WaitingRead read(ClientRequest request, ReplySink sink, KeyOrder.@Nullable Turn before) {
        return new WaitingRead(request, sink, before, told -> turn(request, admitted, told), () -> arrivals);
    }

    void onBytesArrived() {
        arrivals++;
    }

    /**
     * Hands a program to {@code store} when the connection's earlier requests on all its keys have ended. Unlike after
     * {@link #submit}, the sink does not call {@link #answered}.
     */
    void submitProgram(ClientRequest request, Set<Key> keys, Requests store, ReplySink sink) {
        long startNs = connection.turnNs();
        open += keys.size();
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        Key first = KeyOrder.lineOf(request.key());
        Set<Key> lines = KeyOrder.hasOneLine(first) ? Set.of(first) : keys;
        order.awaitAll(lines, turn(request, store, reply -> {
            try {
                noteIfWrite(request.key(), request.operation(), reply, startNs);
                sink.reply(reply);
                lines.stream().filter(key -> !key.equals(first)).forEach(key -> order.pass(key, endOf(reply)));
            } catch (Throwable bug) {
                connection.fail(bug);
            }
            open -= keys.size() - 1;
            end(request.key(), request.operation(), reply, startNs);
        }));
    }

    /** The same for a request that may call functions. */
    void submitProgram(
            CurrentRing.Bucket bucket, ClientRequest request, Set<Key> keys, Requests store, ReplySink sink) {
        if (LibraryFetch.isNeeded(bucket, request.operation())) {
            var fetch = new LibraryFetch(
                    bucket, loop.budget().clients(), loop.requests().admitted(), store);
            submitProgram(request, fetch.lines(request, keys), fetch, sink);
        } else {
            submitProgram(request, keys, store, sink);
        }
    }

    private KeyOrder.Turn turn(ClientRequest request, Requests store, ReplySink sink) {
        long readNs = connection.turnNs();
        return former -> {
            if (former == Former.TIMED_OUT && System.nanoTime() - readNs > request.timeoutMs() * 1_000_000L) {
                sink.reply(ClientReply.Failed.notApplied(
                        ErrorCode.TIMEOUT,
                        "timed out waiting for an earlier command of this connection on the same key"));
            } else {
                submitUnlessStopped(store, signed(request), sink);
            }
        };
    }

    /** Connections of different nodes may have the same id, so the home gets a number that is random instead. */
    private ClientRequest signed(ClientRequest request) {
        return Programs.isProgram(request.operation()) ? request.from(System.identityHashCode(this)) : request;
    }

    private static Former endOf(ClientReply reply) {
        return reply instanceof ClientReply.Failed failed && failed.code() == ErrorCode.TIMEOUT
                ? Former.TIMED_OUT
                : Former.ANSWERED;
    }

    /** A request of this connection was answered, so the next one on the same key may begin. Returns the time. */
    long answered(Key key, Operation operation, ClientReply reply, long startNs) {
        noteIfWrite(key, operation, reply, startNs);
        return end(key, operation, reply, startNs);
    }

    public OwnWrites writes() {
        return writes;
    }

    /** Lets a later {@code WAIT} cover the request. */
    public void noteIfWrite(Key key, Operation operation, ClientReply reply, long startNs) {
        CurrentRing founded =
                operation.onlyReads() ? null : loop.commands().node().founded();
        if (founded != null) {
            writes.onReply(key.slot(), reply, founded.ring().factor(), startNs / 1_000_000);
        }
    }

    /** The same for writes that were submitted on this connection's behalf. */
    public void noteWrites(SlotRange slots, Achieved achieved, long startNs) {
        int factor =
                Objects.requireNonNull(loop.commands().node().founded()).ring().factor();
        writes.onWritten(slots.first(), slots.end() - 1, achieved, factor, startNs / 1_000_000);
    }

    private long end(Key key, Operation operation, ClientReply reply, long startNs) {
        open--;
        if (hotRead != null && key.equals(hotKey)) {
            hotRead = null;
        }
        long nowNs = System.nanoTime();
        caller.answered(nowNs / 1_000_000, Gate.bytesOf(key.bytes(), operation), reply);
        try {
            order.pass(KeyOrder.lineOf(key), endOf(reply));
            beginUnfinished();
            beginAlone();
            closeIfIdle();
            loop.meter().finished(operation, reply, startNs, nowNs);
        } catch (Throwable bug) {
            abandonUnfinished();
            connection.fail(bug);
        }
        connection.advance();
        return nowNs;
    }

    /**
     * Whether a multi-key command may submit the request for its next key. It must wait while the connection has too
     * many requests in flight, or while the gate holds it back.
     *
     * @param forValue whether the reply will contain the key's value, which then needs room in the client's output
     *     limit
     */
    boolean mayBegin(int keysInFlight, int keys, boolean forValue) {
        return open < loop.config().respPipelineDepth()
                && !caller.holdsNextKey(keysInFlight, keys)
                && (!forValue || (connection.output().hasRoom() && !closed));
    }

    void beginUnfinished() {
        if (unfinished == null) {
            return;
        }
        if (unfinished.begin()) {
            unfinished = null;
        }
        // Reserve room in the event loop's request queue for the remaining keys of a multi-key command. With no request
        // in flight, reserve none: the command then waits for its client to read replies, which may never happen.
        caller.reserve(unfinished == null || open == 0 ? 0 : unfinished.unbegunBytes());
    }

    /** Begins no further request, because the client will not get its reply and may send it again. */
    void stop() {
        if (!stopped) {
            stopped = true;
            connection.endWhenAnswered();
        }
    }

    boolean isStopped() {
        return stopped;
    }

    /** Stops, and closes once nothing is in flight that could overwrite what the client writes after reconnecting. */
    void stopAndThen(Runnable close) {
        stop();
        closing = close;
        closeIfIdle();
    }

    private void closeIfIdle() {
        Runnable close = closing;
        if (close != null && open == 0) {
            closing = null;
            close.run();
        }
    }

    private void submitUnlessStopped(Requests store, ClientRequest request, ReplySink sink) {
        if (stopped) {
            sink.reply(STOPPED);
        } else {
            store.submit(request, sink);
        }
    }

    void close() {
        closed = true;
        // With no request in flight, no answer will come that could begin the next key.
        if (unfinished != null && (unfinished.readsValues() || open == 0)) {
            abandonUnfinished();
        }
    }

    private void abandonUnfinished() {
        if (unfinished != null) {
            unfinished.abandon();
            unfinished = null;
        }
        caller.reserve(0);
    }
}
