package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.strings.Total;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.order.LibraryFetch;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.RequestLevels;
import dev.kvorum.server.value.TransactionKeys;
import dev.kvorum.server.web.Refused;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a connection has chosen for its commands: the bucket, the levels, and a transaction. Commands hand their
 * operations in here, to be submitted or, after {@code MULTI}, queued.
 */
public final class Session {

    /**
     * What {@code SELECT} or {@code KV.BUCKET} has chosen.
     *
     * @param bucket null for the one with which the connection began
     * @param database of a Redis bucket, or {@link BucketSettings#NO_DATABASE}
     * @param shown the number in {@code CLIENT LIST}, which may also be that of another kind of bucket
     */
    public record Selection(@Nullable String bucket, int database, int shown) {
        static final Selection FIRST = new Selection(null, BucketSettings.NO_DATABASE, 0);
    }

    private final RespConnection connection;
    private final CommandTimer timer;
    private Selection selection = Selection.FIRST;
    private Options standingOptions = Options.NONE;
    private @Nullable Transaction transaction;

    // These four hold for the present command only.
    private @Nullable String bucketName;
    private int database = BucketSettings.NO_DATABASE;
    private Options options = Options.NONE;
    private ReplyDetail manner = ReplyDetail.REDIS;

    Session(RespConnection connection) {
        this.connection = connection;
        this.timer = new CommandTimer(connection);
    }

    public CommandTimer timer() {
        return timer;
    }

    /** The number of the present command's database, or 0 if its bucket has none. */
    public int databaseNumber(CurrentRing.@Nullable Bucket present) {
        if (present == null || (Objects.equals(bucketName, selection.bucket) && database == selection.database)) {
            return Math.max(0, selection.shown);
        }
        return present.isRedis()
                ? present.database()
                : Math.max(0, present.settings().database());
    }

    /** Forgets what the previous command has chosen for itself. */
    public void onCommand() {
        bucketName = selection.bucket;
        database = selection.database;
        options = standingOptions;
        manner = ReplyDetail.REDIS;
    }

    /** The bucket of the present command; null for an anonymous client that has chosen none. */
    public @Nullable String bucketName() {
        return orDefault(bucketName);
    }

    private @Nullable String orDefault(@Nullable String name) {
        User user = connection.admission().visitor().user();
        return name == null && user != null ? user.rights().defaultBucket() : name;
    }

    /** The bucket or database of the present command; null if it does not exist. */
    public CurrentRing.@Nullable Bucket bucket(CurrentRing founded) {
        CurrentRing.Bucket bucket = find(founded, bucketName);
        return bucket == null ? null : bucket.withDatabase(database);
    }

    /** How a client would name {@link #bucket}. */
    public BucketName named(CurrentRing founded) {
        CurrentRing.Bucket bucket = find(founded, bucketName);
        return new BucketName(bucket == null ? String.valueOf(bucketName()) : bucket.name(), database);
    }

    private CurrentRing.@Nullable Bucket find(CurrentRing founded, @Nullable String chosen) {
        String name = orDefault(chosen);
        return name == null ? founded.database(0) : founded.bucket(name);
    }

    /** What {@code SELECT} would choose, by number. The user may lack the permissions. */
    public SortedMap<Integer, CurrentRing.Bucket> selectable(CurrentRing founded) {
        return founded.selectable(find(founded, selection.bucket), find(founded, null));
    }

    /** The node's ring; null until it has joined a cluster. */
    public @Nullable CurrentRing founded() {
        return connection.loop().commands().node().founded();
    }

    /** Whether the connection is shown a single Redis server instead of a cluster. */
    public boolean isSingleServer() {
        CurrentRing founded = founded();
        CurrentRing.Bucket bucket = founded == null ? null : find(founded, selection.bucket);
        return (bucket != null && bucket.crossSlot()) || keepsToDatabases();
    }

    /** Whether {@code SELECT} chooses only among the databases of the connection's bucket. */
    public boolean keepsToDatabases() {
        CurrentRing founded = founded();
        CurrentRing.Bucket bucket = founded == null ? null : find(founded, selection.bucket);
        return founded != null && bucket != null && founded.isSingleServer(bucket);
    }

    /** The options of the present command. After {@code WATCH}, a read must not be older than what that has seen. */
    public Options options() {
        return transaction == null ? options : options.with(options.chosen().withoutStaleReads());
    }

    /** Adds to the options of the present command. */
    public void use(UnaryOperator<Options> change) {
        options = change.apply(options);
        manner = ReplyDetail.WITH_OUTCOME;
    }

    /** The reply to a plain Redis command that has failed. */
    public Reply failure(ClientReply.Failed failed) {
        return ReplyDetail.REDIS.failure(connection, failed);
    }

    ReplyDetail manner() {
        return options.explain() ? ReplyDetail.EXPLAINED : manner;
    }

    public Selection selection() {
        return selection;
    }

    /** Chooses the bucket and database of all further commands. */
    public void select(Selection chosen) {
        selection = chosen;
    }

    public void setLevels(RequestLevels chosen) {
        standingOptions = Options.NONE.with(chosen);
    }

    /** Chooses the bucket of the present command. */
    public void use(BucketName name) {
        bucketName = name.bucket();
        database = name.database();
        manner = ReplyDetail.WITH_OUTCOME;
    }

    public void reset() {
        discard();
        select(Selection.FIRST);
        setLevels(RequestLevels.NOTHING);
    }

    /** Whether the connection is between {@code MULTI} and {@code EXEC}. */
    public boolean isQueueing() {
        return transaction != null && transaction.isQueueing();
    }

    /** Whether the connection has sent {@code WATCH} or {@code MULTI}, and has not ended that. */
    boolean hasTransaction() {
        return transaction != null;
    }

    /** The transaction, which this call begins if there is none. */
    public Transaction transaction() {
        if (transaction == null) {
            transaction = new Transaction(connection);
        }
        return transaction;
    }

    /** Ends the transaction. If it has been submitted, it still runs. */
    public void discard() {
        if (transaction != null) {
            transaction.abandon();
            transaction = null;
        }
    }

    void onRefusal(String line) {
        CurrentRing founded = line.equals(RespConnection.NO_ROOM) ? founded() : null;
        CurrentRing.Bucket bucket = founded == null ? null : bucket(founded);
        if (bucket != null) {
            connection.pipeline().onOverloaded(bucket);
        }
        if (isQueueing()) {
            transaction().spoil();
        }
    }

    /** Replies to a command that needs no key: now, or within the reply to {@code EXEC}. */
    public void reply(Reply reply) {
        if (isQueueing()) {
            transaction().queue(reply);
        } else {
            connection.reply(reply);
        }
    }

    /** Like {@link #reply}, for a command that has {@linkplain Listening#runAlone held the connection}. */
    public void end(Reply reply) {
        if (!isQueueing()) {
            connection.listening().end(reply);
            return;
        }
        resume(() -> transaction().queue(reply));
    }

    /** Carries out the rest of a command that has held the connection. That rest replies as any command does. */
    public void resume(Runnable rest) {
        try {
            // A closed connection has lost its transaction, outside of which the command must not run.
            if (connection.loop().connections().contains(connection)) {
                rest.run();
            }
        } catch (CommandError error) {
            connection.refuse(error.line());
        } catch (Refusal refusal) {
            connection.refuse(refusal.line());
        } catch (Refused tooLarge) {
            connection.refuse(ErrorLines.of(tooLarge.problem()));
        }
        connection.listening().end(_ -> {});
    }

    /** Whether the present command may go on. If not, the gate has refused it. A transaction is admitted as a whole. */
    public boolean admit(CurrentRing.Bucket bucket, Operation first) {
        options.chosen().check(bucket);
        if (isQueueing() && !options.equals(standingOptions)) {
            throw new Refusal("ERR bad_request a command after MULTI has no levels, context, id or explanation"
                    + " of its own; use KV.LEVEL before MULTI, and KV.ONCE or KV.EXPLAIN with EXEC");
        }
        return isQueueing() || connection.pipeline().admit(bucket, first);
    }

    /** Submits an operation on one key, unless the event loop is overloaded. */
    public void submit(CurrentRing.Bucket bucket, byte[] key, Operation operation, Shape form) {
        if (!admit(bucket, operation)) {
            return;
        }
        Key named = bucket.key(key);
        Shape shape = form.at(named);
        if (isQueueing()) {
            transaction().queue(bucket, List.of(new Step(named, operation)), answers -> shape.of(answers.getFirst()));
            if (shape.showsVersion()) {
                transaction().onVersionShown();
            }
            return;
        }
        ClientRequest request = options()
                .request(bucket, named, operation, connection.loop().config().requestTimeoutMs());
        ReplySink reply = new KeyReply(connection, named, operation, shape, connection.turnNs())
                .charging(connection.loop().budget(), operation);
        if (shape.showsVersion()) {
            connection.pipeline().submit(request, reply);
        } else {
            connection.pipeline().submitJoined(request, reply);
        }
    }

    /** A command as the home runs it, with the user's present rights. Without keys, it runs at the bucket's name. */
    public Step step(CurrentRing.Bucket bucket, Spec spec, Words words) {
        List<Key> keys = new ArrayList<>();
        for (byte[] name : spec.keys(words)) {
            Refusal.throwIfAny(Sizes.keyError(name.length));
            keys.add(bucket.key(name));
        }
        User user = connection.admission().visitor().user();
        Grant grant = user == null
                ? Grant.ALL
                : new Grant(
                        user.rights().prefixes(Access.READ, bucket.name()),
                        user.rights().prefixes(Access.WRITE, bucket.name()));
        Key first = keys.isEmpty() ? LibraryFetch.keyOf(bucket, spec.name()) : keys.getFirst();
        return new Step(first, new Operation.Call(words, List.copyOf(keys), spec.onlyReads(), grant.shared()));
    }

    /** Submits a command of the home's table, unless the event loop is overloaded. */
    public void call(CurrentRing.Bucket bucket, Spec spec, Words words) {
        Step step = step(bucket, spec, isQueueing() ? words.packed() : words);
        if (!admit(bucket, step.operation())) {
            return;
        }
        connection.admission().visitor().chargeTokens(step.operation().weight() - 1);
        if (isQueueing()) {
            transaction().queue(bucket, List.of(step), answers -> Shape.ANSWER.of(answers.getFirst()));
        } else {
            TransactionKeys unit = new TransactionKeys(bucket);
            unit.add(step);
            submitCall(unit, step);
        }
    }

    private void submitCall(TransactionKeys unit, Step step) {
        Holding holding = new Holding(connection.loop().budget().clients());
        if (unit.heapBytes() > Gate.REQUEST_BYTES && !holding.tryResize(unit.heapBytes())) {
            throw new Refusal(RespConnection.NO_ROOM);
        }
        if (unit.heapBytes() > Budget.LARGE_VALUE_BYTES) {
            // The parser has held as much for a large argument and its copies.
            holding.resize(holding.bytes()
                    + (Budget.LARGE_VALUE_COPIES - 1L) * step.operation().longestValueBytes());
        }
        int timeoutMs = connection.loop().config().requestTimeoutMs();
        ClientRequest request = options().request(unit.bucket(), step.key(), step.operation(), timeoutMs);
        KeyReply reply = new KeyReply(connection, step.key(), step.operation(), Shape.ANSWER, connection.turnNs());
        boolean hasOneLine = unit.keys().size() <= 1 || unit.bucket().oneSlot();
        if (hasOneLine && !LibraryFetch.isNeeded(unit.bucket(), step.operation())) {
            connection.pipeline().submitJoined(request, answer -> {
                holding.release();
                reply.reply(answer);
            });
        } else {
            Requests store = connection.loop().requests().admitted();
            connection
                    .pipeline()
                    .submitProgram(unit.bucket(), Pipeline.Kind.COMMAND, request, unit.keys(), store, answer -> {
                        holding.release();
                        reply.show(answer);
                        reply.ended(System.nanoTime());
                    });
        }
    }

    /** The user is the one that sent the command: the connection may have logged in as another since. */
    void noteIfSlow(String user, String command, @Nullable Key key, long startNs, long endNs) {
        SlowLog log = connection.loop().commands().slowLog();
        if (log.takes(user, startNs, endNs)) {
            List<String> words = key == null
                    ? List.of(command)
                    : List.of(
                            command,
                            new String(
                                    key.bytes(),
                                    0,
                                    Math.min(key.bytes().length, SlowLog.MAX_KEY_BYTES),
                                    StandardCharsets.ISO_8859_1));
            RespClient client = connection.client();
            log.add(new SlowLog.Sent(user, client.address(), client.name(), words), startNs, endNs);
        }
    }

    /** Submits a command on several keys that was {@linkplain #admit admitted}. The client gets one reply for all. */
    public void submitAll(CurrentRing.Bucket bucket, Total total, byte[][] keys, Operation[] operations) {
        connection.admission().visitor().chargeTokens(keys.length - 1);
        if (isQueueing()) {
            List<Step> steps = steps(bucket, keys, operations);
            transaction().queue(bucket, steps, answers -> Reply.of(total.ofReplies(steps, answers)));
        } else if (!options.explain()) {
            ManyKeysReply pending = new ManyKeysReply(connection, bucket, total, keys, operations);
            if (keys.length > 1 && runsByUnit(bucket, operations[0])) {
                pending.joinUnits();
            }
            connection.submitAll(pending);
        } else if (keys.length == 1) {
            List<Step> steps = steps(bucket, keys, operations);
            submit(bucket, keys[0], operations[0], answer -> Reply.of(total.ofReplies(steps, List.of(answer))));
        } else {
            throw new Refusal("ERR bad_request KV.EXPLAIN takes a command with one key, or EXEC");
        }
    }

    /** In a quorum bucket it matters only with an id: a key that is named twice has one receipt. */
    private boolean runsByUnit(CurrentRing.Bucket bucket, Operation first) {
        boolean readsAnyReplica =
                first instanceof Operation.Read && options().chosen().read() == 1;
        return bucket.isLed() ? !readsAnyReplica : options.id() != null;
    }

    static List<Step> steps(CurrentRing.Bucket bucket, byte[][] keys, Operation[] operations) {
        List<Step> steps = new ArrayList<>(keys.length);
        for (int place = 0; place < keys.length; place++) {
            steps.add(new Step(bucket.key(keys[place]), operations[place]));
        }
        return steps;
    }

    /** This session's part of the line in {@code CLIENT LIST}. */
    String describe() {
        return " db=" + selection.shown
                + connection.listening().describe() + " multi="
                + (isQueueing() ? transaction().commands() : -1);
    }
}
