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
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.resp.order.ConnectionOrder;
import dev.kvorum.server.resp.order.ConnectionOrder.Place;
import dev.kvorum.server.resp.order.Footprint;
import dev.kvorum.server.resp.order.HeldRequest;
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

    /** How a request on several keys, or one that calls functions, stands to its neighbours with {@code crossSlot}. */
    enum Kind {
        COMMAND,
        /** A part of a command that is too large for one request. It travels alone. */
        PART,
        TRANSACTION,
        /** A transaction that watches keys or shows versions, and so travels alone. */
        LONE_TRANSACTION
    }

    private final RespLoop loop;
    private final Requests admitted;
    private final RespConnection connection;
    private final Caller caller;
    private final KeyOrder order = new KeyOrder();
    private final ConnectionOrder acrossKeys = new ConnectionOrder();
    private final OwnWrites writes = new OwnWrites();
    final HeldRequest heldRequest = new HeldRequest();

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
        this.admitted = (request, sink) -> submitUnlessStopped(connection.store, request, sink);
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

    /** Whether more than one command is unanswered. One that holds the connection has no reply queued yet. */
    boolean hasSeveralCommands() {
        int begun = connection.owed.size() + (connection.listening().holds() ? 1 : 0);
        return begun + (connection.hasInput() ? 1 : 0) > 1;
    }

    /** Asks the gate whether the present command may run. If this returns false, the command has been refused. */
    boolean admit(CurrentRing.Bucket bucket, Operation first) {
        if (caller.admit(connection.turnNs() / 1_000_000)) {
            return true;
        }
        loop.meter().finished(first, Gate.REFUSAL, connection.turnNs(), System.nanoTime());
        if (!first.onlyReads()) {
            onOverloaded(bucket);
        }
        connection.reply(BUSY);
        return false;
    }

    /** The present command, which may be a write, is refused for the node's load. */
    void onOverloaded(CurrentRing.Bucket bucket) {
        if (isInOrder(bucket)) {
            acrossKeys.onRefused(Gate.REFUSAL, System.nanoTime());
        }
    }

    /** A write that runs alone has failed. If an earlier failure is the cause, its effect is not prolonged. */
    public void onWriteFailed(CurrentRing.Bucket bucket, ClientReply.Failed failed) {
        long nowNs = System.nanoTime();
        if (isInOrder(bucket) && !acrossKeys.isBroken(nowNs)) {
            acrossKeys.onFailed(failed, nowNs);
        }
    }

    private static boolean isInOrder(CurrentRing.Bucket bucket) {
        return bucket.settings().traits().crossSlot() == CrossSlot.ORDER_BY_CONNECTION;
    }

    /** Like {@link Listening#runAlone}, for a command that must have no effect behind a write that has failed. */
    public void writeAlone(CurrentRing.Bucket bucket, Runnable command) {
        boolean wasBroken = acrossKeys.isBroken(connection.turnNs());
        connection.listening().runAlone(() -> {
            if (isInOrder(bucket) && (wasBroken || acrossKeys.isBroken(connection.turnNs()))) {
                connection.listening().end(connection.session().failure(acrossKeys.refusal()));
            } else {
                command.run();
            }
        });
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
        submitJoined(request, placeByKey(request), reply -> {
            answered(request.key(), request.operation(), reply, startNs);
            answer.complete(reply);
        });
        return answer.future();
    }

    void submitAll(ManyKeysReply pending) {
        unfinished = pending;
        beginUnfinished();
    }

    private CrossSlot crossSlotOf(Key key) {
        CurrentRing founded = connection.session().founded();
        return founded == null
                ? CrossSlot.OFF
                : founded.buckets().get(key.baseBucket()).traits().crossSlot();
    }

    /** Null in a bucket without {@code crossSlot}. */
    private @Nullable Place placeOf(ClientRequest request) {
        return switch (crossSlotOf(request.key())) {
            case OFF -> acrossKeys.covers(request.key()) ? Place.BY_KEY : null;
            case ORDER_BY_CONNECTION -> Place.FIXED;
            case ORDER_BY_KEY -> Footprint.isOpen(request.operation()) ? Place.FIXED : Place.BY_KEY;
        };
    }

    private @Nullable Place placeByKey(ClientRequest request) {
        return placeOf(request) == null ? null : Place.BY_KEY;
    }

    /** Submits a request when the connection's earlier ones on the same key have ended, or as its bucket orders it. */
    void submit(ClientRequest request, ReplySink sink) {
        submit(request, placeOf(request), sink);
    }

    /** Like {@link #submit}, for one of a command's reads, which need no order among themselves. */
    void submitBeside(ClientRequest request, ReplySink sink) {
        submit(request, placeByKey(request), sink);
    }

    private void submit(ClientRequest request, @Nullable Place place, ReplySink sink) {
        heldRequest.before(request.key(), place);
        open++;
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        if (place != null && !acrossKeys.take(request.key(), place, connection.turnNs())) {
            await(place, Set.of(KeyOrder.lineOf(request.key())), turn(request, admitted, sink));
        } else if (KeyOrder.hasOneLine(request.key())) {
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
        submitJoined(request, placeOf(request), sink);
    }

    private void submitJoined(ClientRequest request, @Nullable Place place, ReplySink sink) {
        boolean gains = place == Place.FIXED
                || request.operation() instanceof Operation.Call
                || KeyOrder.hasOneLine(request.key());
        if (!gains || !mayJoin(request, place)) {
            submit(request, place, sink);
            return;
        }
        heldRequest.before(request.key(), place);
        open++;
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        Key line = KeyOrder.lineOf(request.key());
        if (place != null && !acrossKeys.take(request.key(), place, connection.turnNs())) {
            KeyOrder.Turn alone = turn(request, admitted, sink);
            await(place, Set.of(line), place == Place.FIXED ? joined(request, sink, alone, acrossKeys.last()) : alone);
        } else if (place == Place.FIXED && connection.readsOn()) {
            await(place, Set.of(line), joined(request, sink, turn(request, admitted, sink), null));
            heldRequest.hold(line, () -> acrossKeys.pass(Former.ANSWERED));
        } else if (!order.take(line)) {
            order.await(line, joined(request, sink, turn(request, admitted, sink), order.last(line)));
        } else if (connection.readsOn()
                && (KeyOrder.hasOneLine(request.key()) || !request.operation().onlyReads())) {
            // Any replica of a quorum bucket serves a lone read, but joined ones would need the home.
            order.await(line, joined(request, sink, turn(request, admitted, sink), null));
            heldRequest.hold(line, () -> order.pass(line, Former.ANSWERED));
        } else {
            admitted.submit(signed(request), sink);
        }
    }

    /** {@code FUNCTION} runs at a hidden key, which no program on other keys may name. */
    private static boolean mayJoin(ClientRequest request, @Nullable Place place) {
        return request.id() == null
                && !request.explain()
                && (place == null || !request.key().isHidden());
    }

    private void await(Place place, Set<Key> lines, KeyOrder.Turn turn) {
        acrossKeys.await(place, turn, due -> order.awaitAll(lines, due));
    }

    private KeyOrder.Turn joined(
            ClientRequest request, ReplySink sink, KeyOrder.Turn alone, KeyOrder.@Nullable Turn before) {
        return new JoinedRequest(request.from(System.identityHashCode(this)), sink, this::sendJoined, alone, before);
    }

    private void sendJoined(ClientRequest request, ReplySink sink) {
        CurrentRing founded = Objects.requireNonNull(connection.session().founded());
        CurrentRing.Bucket bucket =
                founded.bucket(founded.buckets().get(request.key().baseBucket()).name());
        LibraryFetch fetch = bucket == null ? null : fetchFor(bucket, request, admitted);
        (fetch == null ? admitted : fetch).submit(request, sink);
    }

    private @Nullable LibraryFetch fetchFor(CurrentRing.Bucket bucket, ClientRequest request, Requests store) {
        return LibraryFetch.isNeeded(bucket, request.operation())
                ? new LibraryFetch(
                        bucket, loop.budget().clients(), loop.requests().admitted(), store)
                : null;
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

    void onBytesParsed(int bytes) {
        acrossKeys.onParsed(bytes);
    }

    /** @param mayBeLate whether the bytes may have waited in the socket, so that the gap before them was no pause */
    void onBytesArrived(int bytes, boolean mayBeLate) {
        arrivals++;
        acrossKeys.onReceived(bytes);
        if (!mayBeLate && !connection.hasInput()) {
            acrossKeys.onPause();
        }
    }

    /**
     * Hands a program to {@code store} when the connection's earlier requests on all its keys have ended. Unlike after
     * {@link #submit}, the sink does not call {@link #answered}. One that joins its neighbours bypasses {@code store}.
     */
    void submitProgram(
            CurrentRing.Bucket bucket,
            Kind kind,
            ClientRequest request,
            Set<Key> named,
            Requests store,
            ReplySink sink) {
        LibraryFetch fetch = fetchFor(bucket, request, store);
        boolean isTransaction = kind == Kind.TRANSACTION || kind == Kind.LONE_TRANSACTION;
        Place place = isTransaction && bucket.crossSlot() ? Place.FIXED : placeOf(request);
        Set<Key> keys =
                place == Place.FIXED ? Set.of(request.key()) : fetch == null ? named : fetch.lines(request, named);
        long startNs = connection.turnNs();
        heldRequest.before(request.key(), place);
        open += keys.size();
        caller.begin(Gate.bytesOf(request.key().bytes(), request.operation()));
        Key first = KeyOrder.lineOf(request.key());
        Set<Key> lines = KeyOrder.hasOneLine(first) ? Set.of(first) : keys;
        ReplySink ending = reply -> {
            try {
                noteIfWrite(request.key(), request.operation(), reply, startNs);
                sink.reply(reply);
                lines.stream().filter(key -> !key.equals(first)).forEach(key -> order.pass(key, endOf(reply)));
            } catch (Throwable bug) {
                connection.fail(bug);
            }
            open -= keys.size() - 1;
            end(request.key(), request.operation(), reply, startNs);
        };
        KeyOrder.Turn alone = turn(request, fetch == null ? store : fetch, ending);
        if (place == null || acrossKeys.take(request.key(), place, startNs)) {
            order.awaitAll(lines, alone);
        } else if (place == Place.FIXED
                && (kind == Kind.COMMAND || kind == Kind.TRANSACTION)
                && mayJoin(request, place)) {
            await(place, lines, joined(request, ending, alone, acrossKeys.last()));
        } else {
            await(place, lines, alone);
        }
    }

    private KeyOrder.Turn turn(ClientRequest request, Requests store, ReplySink sink) {
        long readNs = connection.turnNs();
        return former -> {
            if (former == Former.BROKEN && !request.operation().onlyReads()) {
                sink.reply(acrossKeys.refusal());
            } else if (former != Former.ANSWERED && System.nanoTime() - readNs > request.timeoutMs() * 1_000_000L) {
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
        if (founded == null) {
            return;
        }
        int factor = founded.ring().factor();
        if (reply.failure() == null && crossSlotOf(key) != CrossSlot.OFF) {
            Footprint.forEachWritten(key, operation, reply, slots -> writes.onDecided(slots, factor));
        } else {
            writes.onReply(key.slot(), reply, factor, startNs / 1_000_000);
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
            if (acrossKeys.covers(key)) {
                if (reply instanceof ClientReply.Failed failed
                        && !operation.onlyReads()
                        && crossSlotOf(key) == CrossSlot.ORDER_BY_CONNECTION) {
                    acrossKeys.onFailed(failed, nowNs);
                }
                acrossKeys.pass(endOf(reply));
            }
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
