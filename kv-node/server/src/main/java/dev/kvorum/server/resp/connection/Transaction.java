package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.redis.strings.Total;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.order.OrderKeys;
import dev.kvorum.server.resp.order.Parts;
import dev.kvorum.server.resp.wire.EarlyArguments;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.TransactionKeys;
import dev.kvorum.server.web.Refused;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the watched keys and the commands of one transaction, and runs them as one program, or with {@code
 * splitTransactions} as one for each unit. Their memory is charged to the node's budget until it is answered or
 * discarded.
 */
public final class Transaction {

    private static final Reply QUEUED = out -> out.simple("QUEUED");
    private static final Operation READ = new Operation.Read();
    private static final String DISCARDED = "EXECABORT Transaction discarded because ";

    /** Covers a name that a {@linkplain #defer deferred} command keeps, and one in its reply. */
    private static final int DEFERRED_BYTES = 512;

    /** A command, whose reply is made of the answers to the steps from {@code from} to before {@code to}. */
    private record Queued(int from, int to, Function<List<ClientReply>, Reply> shape) {}

    private final Responder responder;
    private final Choices choices;
    private final RespLoop loop;
    private final Holding holding;
    private final List<Queued> commands = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Map<Key, Watched> watched = new LinkedHashMap<>();
    private @Nullable TransactionKeys unit;
    private @Nullable Rights rights;
    private ClientReply.@Nullable Failed failedWatch;

    /** A {@code SELECT} after {@code MULTI} holds at once. This returns unless the transaction runs. */
    private Choices.@Nullable Selection formerSelection;

    private long replyBytes;
    private boolean queueing;
    private boolean spoiled;
    private boolean watches;
    private boolean showsVersions;
    private boolean hasDeferred;
    private boolean submitted;

    Transaction(Responder responder) {
        this.responder = responder;
        this.choices = responder.shell.choices;
        this.loop = responder.shell.loop;
        this.holding = new Holding(loop.budget().clients());
    }

    boolean isQueueing() {
        return queueing;
    }

    boolean isSpoiled() {
        return spoiled;
    }

    int commands() {
        return commands.size();
    }

    public void beginQueue() {
        queueing = true;
        formerSelection = choices.selection();
        rights = presentRights();
    }

    /** A part of the transaction was refused, so the rest must not run. */
    public void spoil() {
        spoiled = true;
    }

    /** Reads the keys, and replies OK once their state is noted. */
    void watch(CurrentRing.Bucket bucket, byte[][] keys) {
        Operation[] reads = new Operation[keys.length];
        Arrays.fill(reads, READ);
        watches = true;
        count(bucket, ManyKeysReply.steps(bucket, keys, reads));
        choices.visitor().chargeTokens(keys.length - 1);
        ManyKeysReply pending = new ManyKeysReply(responder, bucket, Total.OK, keys, reads);
        pending.watchFor(this::onSeen);
        pending.submit();
    }

    private void onSeen(Key key, ClientReply read) {
        if (read instanceof ClientReply.Value value) {
            watched.putIfAbsent(key, Watched.of(key, value));
        } else if (read instanceof ClientReply.Failed failed) {
            failedWatch = ClientReply.Failed.notApplied(failed.code(), "WATCH has failed: " + failed.detail());
        }
    }

    void queue(CurrentRing.Bucket bucket, List<Step> more, Function<List<ClientReply>, Reply> shape) {
        if (!spoiled) {
            count(bucket, more);
            commands.add(new Queued(steps.size(), steps.size() + more.size(), shape));
            steps.addAll(more);
        }
        responder.reply(QUEUED);
    }

    void onVersionShown() {
        showsVersions = true;
    }

    void queue(Reply known) {
        if (!spoiled) {
            replyBytes += known.sizeBytes();
            takeMemory(0);
            commands.add(new Queued(0, 0, none -> known));
        }
        responder.reply(QUEUED);
    }

    /** Queues a command on the connection itself. It runs in its turn once the transaction is known to have run. */
    void defer(Supplier<Reply> command) {
        if (!spoiled) {
            replyBytes += DEFERRED_BYTES;
            takeMemory(0);
            hasDeferred = true;
            commands.add(new Queued(0, 0, none -> replyOrError(command)));
        }
        responder.reply(QUEUED);
    }

    private static Reply replyOrError(Supplier<Reply> command) {
        try {
            return command.get();
        } catch (Refusal refusal) {
            return Reply.error(refusal.line());
        }
    }

    private void count(CurrentRing.Bucket bucket, List<Step> more) {
        if (unit == null) {
            unit = new TransactionKeys(bucket);
        }
        try {
            more.forEach(watches ? unit::add : unit::addUnwatched);
            takeMemory(more.size());
        } catch (Refused | Refusal refused) {
            // The keys that it has taken in are not charged.
            unit = null;
            throw refused;
        }
    }

    private void takeMemory(int moreSteps) {
        Bounds bounds = unit == null ? Bounds.NARROW : unit.bucket().bounds();
        if (commands.size() >= bounds.steps() || replyBytes > bounds.changeBytes()) {
            throw TransactionKeys.tooLarge(bounds);
        }
        long ofKeys = unit == null ? 0 : EarlyArguments.chargeOf(unit.keys().size(), unit.heapBytes());
        if (!holding.tryResize(
                ofKeys + EarlyArguments.chargeOf(commands.size() + steps.size() + moreSteps, replyBytes))) {
            throw new Refusal(ErrorLines.NO_ROOM);
        }
    }

    /** Carries out {@code EXEC}. */
    public void run() {
        if (spoiled) {
            throw new Refusal(DISCARDED + "of previous errors.");
        }
        if (!Objects.equals(rights, presentRights())) {
            throw new Refusal(DISCARDED + "the user's permissions have changed since MULTI.");
        }
        if (unit == null) {
            formerSelection = null;
            responder.reply(replies(List.of()));
            return;
        }
        if (choices.isBarred(unit.bucket().number())) {
            throw new Refusal(choices.barredFrom(unit.bucket().name(), "exec"));
        }
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        choices.options().chosen().check(unit.bucket());
        if (responder.admit(unit.bucket(), program)) {
            submit(unit, program);
        }
    }

    private void submit(TransactionKeys all, Operation.Program program) {
        submitted = true;
        Consumer<ClientReply> shown = new Exchange(responder).expect(null, program, this::shaped, steps.size());
        boolean selects = !choices.selection().equals(formerSelection);
        submitParts(all, program, answer -> {
            holding.release();
            if (selects && !(answer instanceof ClientReply.Ran ran && ran.end() == ClientReply.Ran.End.DONE)) {
                undoSelect();
            }
            shown.accept(answer);
        });
        if (selects || hasDeferred) {
            // Later commands wait, because their database or the client's name depends on whether the transaction runs.
            responder.machine.holdUntilAnswered();
        }
    }

    private void undoSelect() {
        if (formerSelection != null) {
            choices.select(formerSelection);
        }
    }

    private void submitParts(TransactionKeys all, Operation.Program whole, ReplySink sink) {
        int timeoutMs = loop.config().requestTimeoutMs();
        Options options = choices.options();
        Parts parts = new Parts(all, steps, sink);
        Pipeline.Kind kind = watches || showsVersions ? Pipeline.Kind.LONE_TRANSACTION : Pipeline.Kind.TRANSACTION;
        for (Parts.Part part : parts.all()) {
            Operation.Program program = part.program();

            ClientRequest request = options.request(all.bucket(), part.key(), program, timeoutMs);
            Set<Key> named = watches ? all.keys() : program.keys();
            named.addAll(part.awaited());
            Set<Key> keys = OrderKeys.of(all.bucket(), request, named);
            responder.machine.pipeline().submitProgram(kind, request, keys, this::send, answer -> {
                parts.onReply(part, parts.all().size() == 1 || keep(answer, whole) ? answer : ReplyMemory.NO_ROOM);
            });
        }
    }

    /** Charges the answer of one part until the others have theirs. Only a transaction that reads can be refused. */
    private boolean keep(ClientReply answer, Operation whole) {
        long bytes = holding.bytes() + answer.heapBytes();
        if (whole.onlyReads()) {
            return holding.tryResize(bytes);
        }
        holding.resize(bytes);
        return true;
    }

    /** The program has had its turn on the watched keys too, so even a pipelined {@code WATCH} is answered by now. */
    private void send(ClientRequest asked, Consumer<ClientReply> sink) {
        if (failedWatch != null) {
            sink.accept(failedWatch);
            return;
        }
        List<Step> ofPart = ((Operation.Program) asked.operation()).steps();
        var program = new Operation.Program(ofPart, List.copyOf(watched.values()), Operation.Program.OnUnmet.GO_ON);
        responder.shell.submit(asked.withOperation(program), sink);
    }

    private Reply shaped(ClientReply answer) {
        ClientReply.Ran ran = (ClientReply.Ran) answer;
        return ran.end() == ClientReply.Ran.End.DONE ? replies(ran.steps()) : RespWriter::noArray;
    }

    private Reply replies(List<ClientReply> answers) {
        return Reply.array(commands.stream()
                .map(command -> command.shape().apply(answers.subList(command.from(), command.to())))
                .toList());
    }

    private @Nullable Rights presentRights() {
        User user = choices.visitor().user();
        return user != null ? user.rights() : null;
    }

    void abandon() {
        if (!submitted) {
            holding.release();
            undoSelect();
        }
    }
}
