package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.User;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.value.Chosen;
import dev.kvorum.server.value.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a connection has chosen for its commands: the bucket, the levels, and a transaction. Commands hand their
 * operations in here, to be submitted or, after {@code MULTI}, queued.
 */
public final class Session {

    private final RespConnection connection;
    private @Nullable String standingBucket;
    private Options standingOptions = Options.NONE;
    private int database;
    private @Nullable Transaction transaction;

    // These three hold for the present command only.
    private @Nullable String bucketName;
    private Options options = Options.NONE;
    private Manner manner = Manner.REDIS;

    Session(RespConnection connection) {
        this.connection = connection;
    }

    /** Forgets what the previous command has chosen for itself. */
    public void onCommand() {
        bucketName = standingBucket;
        options = standingOptions;
        manner = Manner.REDIS;
    }

    /** The bucket of the present command; null for an anonymous client in database 0. */
    public @Nullable String bucketName() {
        User user = connection.visitor().user();
        return bucketName == null && user != null ? user.rights().defaultBucket() : bucketName;
    }

    /** The options of the present command. After {@code WATCH}, a read must not be older than what that has seen. */
    public Options options() {
        return transaction == null ? options : options.with(options.chosen().withoutStaleReads());
    }

    /** Adds to the options of the present command. */
    public void use(UnaryOperator<Options> change) {
        options = change.apply(options);
        manner = Manner.WITH_OUTCOME;
    }

    Manner manner() {
        return options.explain() ? Manner.EXPLAINED : manner;
    }

    /** Chooses the bucket of all further commands; null for the one with which the connection began. */
    public void select(@Nullable String name, int number) {
        standingBucket = name;
        database = number;
    }

    public void setLevels(Chosen chosen) {
        standingOptions = Options.NONE.with(chosen);
    }

    /** Chooses the bucket of the present command. */
    public void use(String name) {
        bucketName = name;
        manner = Manner.WITH_OUTCOME;
    }

    public void reset() {
        discard();
        select(null, 0);
        setLevels(Chosen.NOTHING);
    }

    /** Whether the connection is between {@code MULTI} and {@code EXEC}. */
    public boolean isQueueing() {
        return transaction != null && transaction.isQueueing();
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

    void onRefusal() {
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

    /** Whether the present command may go on. If not, the gate has refused it. A transaction is admitted as a whole. */
    public boolean admit(CurrentRing.Bucket bucket, Operation first) {
        options.chosen().check(bucket);
        if (isQueueing() && !options.equals(standingOptions)) {
            throw new Refusal("ERR bad_request a command after MULTI has no levels, context, id or explanation"
                    + " of its own; use KV.LEVEL before MULTI, and KV.ONCE or KV.EXPLAIN with EXEC");
        }
        return isQueueing() || connection.pipeline().admit(first);
    }

    /** Submits an operation on one key, unless the event loop is overloaded. */
    public void submit(CurrentRing.Bucket bucket, byte[] key, Operation operation, Shape shape) {
        if (!admit(bucket, operation)) {
            return;
        }
        Key named = bucket.key(key);
        if (isQueueing()) {
            transaction().queue(bucket, List.of(new Step(named, operation)), answers -> shape.of(answers.getFirst()));
            return;
        }
        ClientRequest request = options()
                .request(bucket, named, operation, connection.loop().config().requestTimeoutMs());
        connection.pipeline().submit(request, new KeyReply(connection, named, operation, shape, connection.turnNs()));
    }

    /** Submits a command on several keys that was {@linkplain #admit admitted}. The client gets one reply for all. */
    public void submitAll(CurrentRing.Bucket bucket, ManyKeysReply.Total total, byte[][] keys, Operation[] operations) {
        connection.visitor().chargeTokens(keys.length - 1);
        if (isQueueing()) {
            transaction().queue(bucket, steps(bucket, keys, operations), total::of);
        } else if (!options.explain()) {
            ManyKeysReply pending = new ManyKeysReply(connection, bucket, total, keys, operations);
            if (keys.length > 1 && runsByUnit(bucket, operations[0])) {
                pending.joinUnits();
            }
            connection.submitAll(pending);
        } else if (keys.length == 1) {
            submit(bucket, keys[0], operations[0], answer -> total.of(List.of(answer)));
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
        return "flags=" + (isQueueing() ? 'x' : 'N') + " db=" + database + " sub=0 psub=0 ssub=0 multi="
                + (isQueueing() ? transaction().commands() : -1);
    }
}
