package dev.kvorum.server.resp.pubsub;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.node.connection.BlockingCall;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.pubsub.BlockedCommand;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.memory.TopicMemory;
import dev.kvorum.server.resp.connection.Caching;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.TransactionKeys;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;

/** The server's part of a {@link BlockingCall}: its permissions, its memory, and its place in the broker's lines. */
public final class BlockedCall implements BlockingCall.Client {
    private static final SecureRandom IDS = new SecureRandom();

    private final Subscriber client;
    private final RespConnection connection;
    private final CurrentRing.Bucket bucket;
    private final Spec spec;
    private final BlockedCommand command;
    private final Holding trying;
    private final TopicMemory.Share memory;
    private List<Key> keys = List.of();
    private long weightBytes;

    private BlockedCall(Subscriber client, CurrentRing.Bucket bucket, Spec spec, BlockedCommand command) {
        this.client = client;
        this.connection = client.connection;
        this.bucket = bucket;
        this.spec = spec;
        this.command = command;
        this.trying = new Holding(connection.loop().budget().clients());
        this.memory = client.broker.topics().forBlockedClient();
    }

    /** Whether the command may have to wait. Inside a transaction none does. */
    public static boolean waits(RespConnection connection, Spec spec, Words words) {
        Blocking blocking = spec.blocking();
        return blocking != null && !connection.session().isQueueing() && blocking.timeoutMs(words) != Blocking.NO_WAIT;
    }

    /** Carries out a command that {@link #waits}. */
    public static void run(
            RespConnection connection, NodeView node, CurrentRing.Bucket bucket, Spec spec, Words words) {
        Options options = connection.choices().options();
        options.chosen().check(bucket);
        if (options.id() != null || options.explain()) {
            throw new Refusal("ERR bad_request a blocking command takes neither KV.ONCE nor KV.EXPLAIN");
        }
        Step whole = connection.session().step(bucket, spec, words);
        if (spec.keys(words).size() > Bounds.NARROW.keys()) {
            throw new Refusal("ERR bad_request a blocking command may have at most " + Bounds.NARROW.keys() + " keys");
        }
        Words first = Objects.requireNonNull(spec.blocking()).alone(words, 0);
        // Refuses a move between two units before it waits.
        new TransactionKeys(bucket).add(connection.session().step(bucket, spec, first));
        connection.admission().visitor().chargeTokens(whole.operation().weight() - 1);
        // In a quorum bucket, receipts with elements in them would use up the room that a key has for ids.
        RequestId series = bucket.isLed() ? new RequestId(IDS.nextLong(), IDS.nextLong(), 0, 0) : null;
        connection.listening().writeAlone(bucket, () -> {
            var command = new BlockedCommand(Clock.nowMs(), Topic.bucketOf(bucket.keyNumber()), spec, words, series);
            if (bucket.crossSlot()) {
                command.tryKeysTogether();
            }
            if (connection.client().isOfPython()) {
                // Workers of Celery and RQ exit at any error of their pop.
                command.hideOutage();
            }
            Levels levels =
                    options.request(bucket, whole.key(), whole.operation(), 0).levels();
            int factor = Objects.requireNonNull(node.founded()).ring().factor();
            if (!bucket.isLed() && !isReadLikePop(bucket, levels, factor)) {
                command.popWithoutProbes();
            }
            new BlockedCall(Subscriber.of(connection, node), bucket, spec, command).begin(words);
        });
    }

    /** Whether a read in a quorum bucket sees each acknowledged push, and needs no more replicas than a pop. */
    private static boolean isReadLikePop(CurrentRing.Bucket bucket, Levels levels, int factor) {
        return !bucket.settings().sloppy()
                && levels.read() + levels.write() > factor
                && levels.read() <= levels.write();
    }

    private void begin(Words words) {
        keys = spec.keys(words).stream().map(bucket::key).toList();
        command.giveWay(Clock.nowMs(), client.broker::hasLine);
        weightBytes = Subscriber.weight(command.topics()) + words.sizeBytes();
        if (trying.tryResize(weightBytes)) {
            client.blockedIn = bucket;
            connection.machine().block(command, this);
        } else {
            onRefused(Gate.REFUSAL);
            connection.listening().end(Reply.error(ErrorLines.NO_ROOM));
        }
    }

    @Override
    public ClientRequest request(Words words) {
        if (!client.isAdmitted()) {
            throw new CommandError(connection.admission().refusal(spec.name()));
        }
        if (connection.choices().isBarred(bucket.number())) {
            throw new CommandError(connection.choices().barredFrom(bucket.name(), spec.name()));
        }
        Step step = connection.session().step(bucket, Objects.requireNonNull(Specs.named(words.name())), words);
        int timeoutMs = connection.loop().config().requestTimeoutMs();
        return connection.choices().options().request(bucket, step.key(), step.operation(), timeoutMs);
    }

    /** Only a command that has found its keys empty needs room among the topics. */
    @Override
    public void join() {
        if (!memory.take(connection.admission().userName(), bucket.number(), weightBytes)) {
            onRefused(Gate.REFUSAL);
            throw new CommandError(Subscriber.NO_ROOM);
        }
        trying.release();
        client.broker.onBlocked(client.id, connection.admission().userName(), command.topics());
    }

    @Override
    public void stepBack() {
        client.broker.step(new BrokerInput.StepBack(client.id, command.topics()));
    }

    @Override
    public void leave(long workedNs) {
        client.blockedIn = null;
        trying.release();
        memory.release();
        if (command.hasJoined()) {
            client.broker.onUnblocked(client.id, command.topics(), command.servedKey());
        }
        connection.timer().worked(workedNs);
    }

    @Override
    public void end(Answer answer) {
        if (spec.onlyReads()) {
            connection.listening().end(Reply.of(answer));
            Caching caching = connection.choices().caching();
            if (caching != null) {
                caching.onUntrackable(keys);
            }
        } else {
            connection.listening().endWrite(Reply.of(answer));
        }
    }

    @Override
    public void fail(Failed failed) {
        onRefused(failed);
        connection.listening().end(connection.session().failure(failed));
    }

    private void onRefused(Failed failed) {
        if (!spec.onlyReads()) {
            connection.pipeline().onRefused(bucket.settings(), failed);
        }
    }
}
