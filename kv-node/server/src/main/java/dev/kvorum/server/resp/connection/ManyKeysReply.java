package dev.kvorum.server.resp.connection;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.node.connection.Store;
import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.redis.strings.Total;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.order.Portions;
import dev.kvorum.server.resp.order.ReadsOfOneMoment;
import dev.kvorum.server.resp.wire.EarlyArguments;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.TransactionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The pending reply to a command on several keys, with one request for each key or {@link TransactionKeys}. The
 * requests begin in order, as many at a time as the connection's limits allow. A list of values that exceeds the
 * connection's output limit is written in parts: the next values are read when the client has received the previous
 * part.
 */
final class ManyKeysReply extends CommandTimer.TimedReply implements Pipeline.ManyRequests {

    private static final Operation READ = new Operation.Read();
    private static final int REPEAT_MS = 100;
    private static final byte[] BEGUN = {};

    /** The parts will be read from a view, which must not count as a refusal in the metrics. */
    private static final ClientReply PINNED =
            new ClientReply.Ran(ClientReply.Ran.End.DONE, List.of(), Achieved.NOTHING);

    private final Responder responder;
    private final RespLoop loop;
    private final Pipeline pipeline;
    private final ReplyMemory memory;
    private final Exchange exchange;
    private final CurrentRing.Bucket bucket;
    private final Total total;
    private final byte[][] keys;
    private final Operation[] operations;
    private final @Nullable Answer[] values;
    private final Holding holding;
    private final Options options;

    /** For the first place of each request, the place behind its last key. Null if each key is a request. */
    private int @Nullable [] ends;

    /** Null unless the command reads a bucket that is one unit, and so must show one moment. */
    private @Nullable ReadsOfOneMoment moment;

    /** With that or {@code crossSlot}, a command of several parts is first tried as this program. Null after that. */
    private Operation.@Nullable Program whole;

    private boolean triesWhole;
    private @Nullable BiConsumer<Key, ClientReply> watching;
    private ClientReply.@Nullable Failed failure;
    private boolean applied;
    private boolean beginning;
    private boolean listOpen;
    private int live;
    private int begun;
    private int ended;
    private int written;
    private long unbegunBytes;

    /**
     * Creates the reply to a multi-key command, without submitting any request yet.
     *
     * @param operations for each element of {@code keys}, the operation to carry out on it
     */
    ManyKeysReply(Responder responder, CurrentRing.Bucket bucket, Total total, byte[][] keys, Operation[] operations) {
        super(responder.timer);
        this.responder = responder;
        this.loop = responder.shell.loop;
        this.pipeline = responder.machine.pipeline();
        this.memory = responder.machine.memory();
        this.exchange = new Exchange(responder);
        this.bucket = bucket;
        this.total = total;
        this.options = responder.shell.choices.options();
        this.keys = keys;
        this.operations = operations;
        this.values = new @Nullable Answer[total == Total.VALUES ? keys.length : 0];
        this.holding = new Holding(loop.budget().clients());
        for (int place = 0; place < keys.length; place++) {
            unbegunBytes += Gate.bytesOf(keys[place], operations[place]);
        }
    }

    static List<Step> steps(CurrentRing.Bucket bucket, byte[][] keys, Operation[] operations) {
        List<Step> steps = new ArrayList<>(keys.length);
        for (int place = 0; place < keys.length; place++) {
            steps.add(new Step(bucket.key(keys[place]), operations[place]));
        }
        return steps;
    }

    /** Makes this the reads of {@code WATCH}, whose answers the transaction notes. */
    void watchFor(BiConsumer<Key, ClientReply> transaction) {
        watching = transaction;
    }

    /**
     * Joins the keys of each unit into one program. Of {@code MGET}, only neighbours are joined, because values that
     * are read out of order could not be sent in parts.
     */
    void joinUnits() {
        List<Step> steps = steps(bucket, keys, operations);
        if (total != Total.VALUES && !bucket.crossSlot()) {
            // Within a slot, keyspace events come in the order of the arguments. But the receipt of an id holds a hash
            // of the steps, so a retry must order them as the nodes of release 0.2.0 do.
            Comparator<Key> order = options.id() == null ? Comparator.comparingInt(Key::slot) : Key.STORE_ORDER;
            steps.sort(Comparator.comparing(Step::key, order));
        }
        int[] found = new int[keys.length];
        for (int from = 0; from < keys.length; from = found[from]) {
            found[from] = endOfProgram(steps, from);
        }
        Arrays.setAll(keys, place -> steps.get(place).key().bytes());
        Arrays.setAll(operations, place -> steps.get(place).operation());
        ends = found;
        if (operations[0].isRead()
                && maySplitUnit()
                && Objects.requireNonNull(loop.node().founded()).has(Feature.DATABASE_LOCKS)) {
            var detail = readsValues() ? ViewReader.Detail.VALUES : ViewReader.Detail.EXISTENCE;
            moment = new ReadsOfOneMoment(pipeline.patientStore(), loop.views(), detail);
        }
        if ((moment != null || bucket.crossSlot()) && found[0] < keys.length) {
            var all = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
            Bounds limits = Bounds.wide(loop.budget().commandBytes());
            boolean fits = keys.length <= limits.keys() && all.sizeBytes() <= limits.changeBytes();
            whole = fits || moment != null ? all : null;
        }
    }

    private int endOfProgram(List<Step> steps, int from) {
        TransactionKeys unit = new TransactionKeys(bucket);
        // The values of a read are sent part by part, so that they are never in memory together.
        boolean isWide = !operations[0].isRead() && bucket.bounds().isWide();
        Bounds ofPart = isWide ? Bounds.wide(loop.budget().commandBytes()) : Bounds.NARROW;
        int end = from;
        while (end < steps.size()
                && TransactionKeys.isShared(
                        bucket, steps.get(from).key(), steps.get(end).key())
                && (!maySplitUnit() || unit.hasRoomFor(steps.get(end), ofPart))) {
            unit.add(steps.get(end++));
        }
        return end;
    }

    /** The client has not chosen such a unit by a tag. But a slot has only one receipt for an id. */
    private boolean maySplitUnit() {
        return bucket.isOneUnit() && options.id() == null;
    }

    /** Charges the keys and values until the last key is answered, or throws a {@link Refusal}. */
    void submit() {
        long bytes = unbegunBytes - (long) keys.length * Gate.REQUEST_BYTES;
        if (!holding.tryResize(EarlyArguments.chargeOf(keys.length, bytes))) {
            throw new Refusal(ErrorLines.NO_ROOM);
        }
        enter(responder.machine.replies());
        pipeline.submitAll(this);
    }

    /** Begins no further key, and frees their memory. */
    @Override
    public void abandon() {
        Arrays.fill(keys, BEGUN);
        Arrays.fill(operations, READ);
        whole = null;
        begun = keys.length;
        release();
    }

    private void release() {
        holding.release();
        if (moment != null) {
            moment.close();
        }
    }

    private Store store() {
        return moment == null ? responder.shell : moment;
    }

    private boolean readsValues() {
        return total == Total.VALUES;
    }

    /**
     * How many bytes to reserve in the event loop's request queue for this command's keys that are not submitted yet.
     * At most {@code respPipelineDepth} keys can be in flight, so only that many are charged the fixed overhead of a
     * request.
     */
    @Override
    public long unbegunBytes() {
        long beyond = Math.max(0, keys.length - begun - loop.config().respPipelineDepth());
        return begun == keys.length ? 0 : unbegunBytes - beyond * Gate.REQUEST_BYTES;
    }

    /**
     * Submits the requests for further keys of this command, as many as the connection's limits allow. A list that has
     * begun holds later commands until its end, because its failure closes the connection and would take their replies.
     */
    @Override
    public boolean begin() {
        if (!beginning) {
            // Guards against recursion: the store may answer for a key at once, and every answer calls this method to
            // submit further keys.
            beginning = true;
            while (mayBeginNext()) {
                if (whole != null) {
                    tryWhole(whole);
                    continue;
                }
                int from = begun;
                begun = ends == null ? from + 1 : ends[from];
                if (begun == from + 1 && moment == null) {
                    beginOne(from);
                } else {
                    beginProgram(from, begun);
                }
            }
            beginning = false;
        }
        return begun == keys.length && (!listOpen || ended == begun || failure != null);
    }

    private boolean mayBeginNext() {
        if (begun == keys.length || triesWhole) {
            return false;
        }
        return readsValues()
                ? pipeline.mayBeginValue(begun - ended, keys.length)
                : pipeline.mayBegin(begun - ended, keys.length);
    }

    /** Only the leaders know whether the values fit into one request. If they do not, the parts begin. */
    private void tryWhole(Operation.Program program) {
        whole = null;
        triesWhole = true;
        ClientRequest request = request(program.steps().getFirst().key(), program);
        Store store = (all, sink) ->
                store().submit(all, reply -> sink.accept(reply.equals(ViewReader.TOO_LARGE) ? PINNED : reply));
        pipeline.submitProgram(Pipeline.Kind.PART, request, program.keys(), store, reply -> {
            triesWhole = false;
            if (begun == 0 && !reply.equals(PINNED) && !Portions.isTooLarge(reply)) {
                begun = keys.length;
                for (int place = 0; place < keys.length; place++) {
                    hand(place);
                    take(place, program.steps().get(place).key(), replyToStep(reply, place));
                }
            }
        });
    }

    private static ClientReply replyToStep(ClientReply reply, int step) {
        return reply instanceof ClientReply.Ran ran ? ran.steps().get(step) : reply;
    }

    private void beginOne(int place) {
        Key key = bucket.key(keys[place]);
        Operation operation = hand(place);
        if (failure != null && isInVain(failure)) {
            if (watching != null) {
                watching.accept(key, failure);
            }
            take(place, key, failure);
            return;
        }
        Consumer<ClientReply> sink = reply -> {
            if (watching != null) {
                watching.accept(key, reply);
            }
            take(place, key, reply);
        };
        ClientRequest request = request(key, operation);
        // A read that may be repeated must not join later writes, or its second run would see them.
        if (watching == null && !listOpen) {
            pipeline.submitJoined(request, sink);
        } else {
            pipeline.submitBeside(request, this::submitUnlessInVain, sink);
        }
    }

    private void beginProgram(int from, int to) {
        List<Step> steps = new ArrayList<>();
        for (int place = from; place < to; place++) {
            steps.add(new Step(bucket.key(keys[place]), hand(place)));
        }
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        PrimitiveIterator.OfInt places = IntStream.range(from, to).iterator();
        Store admitted = this::submitUnlessInVain;
        Consumer<ClientReply> next = reply -> {
            int place = places.nextInt();
            take(place, steps.get(place - from).key(), replyToStep(reply, place - from));
        };
        Store store = maySplitUnit() ? Portions.of(admitted, next) : admitted;
        Pipeline.Kind kind = steps.size() == keys.length ? Pipeline.Kind.COMMAND : Pipeline.Kind.PART;
        ClientRequest request = request(steps.getFirst().key(), program);
        pipeline.submitProgram(kind, request, program.keys(), store, reply -> {
            while (places.hasNext()) {
                next.accept(reply);
            }
        });
    }

    /** Whether further keys would only delay this error. */
    private boolean isInVain(ClientReply.Failed first) {
        return readsValues() || first.code() == ErrorCode.OVERLOADED;
    }

    private void submitUnlessInVain(ClientRequest request, Consumer<ClientReply> sink) {
        if (failure != null && isInVain(failure)) {
            sink.accept(failure);
        } else if (pipeline.isStopped()) {
            sink.accept(Pipeline.STOPPED);
        } else {
            store().submit(request, patient(request, sink));
        }
    }

    /** A list that has begun cannot be refused any more, so its reads are repeated while the node is overloaded. */
    private Consumer<ClientReply> patient(ClientRequest read, Consumer<ClientReply> sink) {
        return listOpen ? repeating(read, sink, loop.nowMs() + 2L * read.timeoutMs()) : sink;
    }

    private Consumer<ClientReply> repeating(ClientRequest read, Consumer<ClientReply> sink, long untilMs) {

        return reply -> {
            boolean isOverloaded = reply instanceof ClientReply.Failed failed
                    ? failed.code() == ErrorCode.OVERLOADED
                    : !mayKeep((int) (reply.heapBytes() / 2));
            if (isOverloaded && failure == null && loop.nowMs() < untilMs) {
                loop.after(REPEAT_MS, () -> store().submit(read, repeating(read, sink, untilMs)));
            } else {
                sink.accept(reply);
            }
        };
    }

    private ClientRequest request(Key key, Operation operation) {
        return options.request(bucket, key, operation, loop.config().requestTimeoutMs());
    }

    /** Hands an operation over. This reply may wait for long behind others, and must not keep keys and values. */
    private Operation hand(int place) {
        Operation operation = operations[place];
        unbegunBytes -= Gate.bytesOf(keys[place], operation);
        keys[place] = BEGUN;
        operations[place] = READ;
        if (total == Total.VALUES) {
            memory.ask();
        }
        return operation;
    }

    private void take(int place, Key inSlot, ClientReply answer) {
        if (watching == null) {
            exchange.track(inSlot, null, answer);
        }
        if (++ended == keys.length) {
            release();
            exchange.noteIfSlow(null);
        }
        boolean fits = total != Total.VALUES || mayKeep(bytes(shown(answer)));
        ClientReply reply = fits ? answer : ReplyMemory.NO_ROOM;

        if (total == Total.LIVE
                && reply.failure() == null
                && total.shape().of(reply).equals(Answer.ONE)) {
            live++;
        }
        if (total == Total.VALUES) {
            values[place] = StoredString.at(inSlot, shown(reply));
            memory.arrived(bytes(values[place]));
            memory.keep(bytes(values[place]));
        }
        ClientReply.Failed failed = reply.failure();
        if (failure == null && failed != null) {
            failure = failed;
            dropValues();
        }
        applied |= reply instanceof ClientReply.Written || (failed != null && failed.outcome() == Outcome.UNKNOWN);
        if (failure != null && total != Total.VALUES) {
            responder.stopIfCloses(exchange.manner, told(failure));
        } else if (failure != null && listOpen) {
            responder.machine.stop();
        } else if (applied && ended == keys.length) {
            onWriteApplied();
        }
    }

    /** A list that has begun may use the reserve, because it can only fail by closing the connection. */
    private boolean mayKeep(int bytes) {

        return failure == null && (listOpen ? memory.mayKeepInReserve(bytes) : memory.mayKeep(bytes));
    }

    private void dropValues() {
        for (int place = written; place < values.length; place++) {
            memory.drop(bytes(values[place]));
            values[place] = null;
        }
    }

    /**
     * Whether the reply to this multi-key command, or a part of it, can be written to the client. Each key is a
     * separate request to the store, and normally all must have been answered. A large {@code MGET} fetches its keys in
     * portions. Each portion is written once it is complete, and the next is fetched when the client has read it.
     */
    @Override
    protected boolean isDone() {
        return ended == keys.length
                || (total == Total.VALUES && ended == begun && ended > written && !beginning && !mayBeginNext());
    }

    @Override
    protected boolean write() {
        RespWriter out = responder.shell.output.writer();
        if (total == Total.VALUES) {
            writeValues(out);
        } else if (failure != null) {
            responder.failure(exchange.manner, told(failure)).writeTo(out);
        } else if (total == Total.OK) {
            out.ok();
        } else {
            out.number(live);
        }
        return !readsValues() || written == keys.length;
    }

    private void writeValues(RespWriter out) {
        if (failure != null) {
            fail(failure, out);
            return;
        }
        if (!listOpen) {
            listOpen = true;
            out.array(keys.length);
        }
        for (; written < ended && !memory.isOutputFull(); written++) {
            Answer value = Objects.requireNonNull(values[written]);
            values[written] = null;
            memory.drop(bytes(value));
            out.answer(value);
        }
    }

    /**
     * Reports the failure of a multi-key command to the client. If part of an {@code MGET} reply has been written
     * already, RESP cannot turn it into an error, so the connection is closed instead.
     */
    private void fail(ClientReply.Failed failed, RespWriter out) {
        Reply error = Reply.error(exchange.manner.line(failed));
        if (listOpen) {
            responder.machine.breakOff();
        } else {
            (responder.closesAtFailure() ? responder.closingOr(error) : error).writeTo(out);
        }
        written = keys.length;
        abandon();
    }

    /** If any key was written, the error for the whole command must not say that nothing was applied. */
    private ClientReply.Failed told(ClientReply.Failed first) {
        return applied
                ? new ClientReply.Failed(first.code(), Outcome.UNKNOWN, first.detail(), first.retryAfterMs())
                : first;
    }

    private static int bytes(@Nullable Answer value) {
        return value == null ? 0 : (int) Answer.sizeBytes(value);
    }

    private static Answer shown(ClientReply reply) {
        return reply instanceof ClientReply.Value ? Total.VALUES.shape().of(reply) : Answer.NIL;
    }
}
