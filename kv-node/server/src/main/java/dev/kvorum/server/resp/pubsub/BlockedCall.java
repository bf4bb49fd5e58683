package dev.kvorum.server.resp.pubsub;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.pubsub.BlockedCommand;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.memory.TopicMemory;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.Session;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.TransactionKeys;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs one {@link BlockedCommand} on its connection's event loop. */
public final class BlockedCall {
    private static final SecureRandom IDS = new SecureRandom();
    private static final int RELEASE_ATTEMPTS = 3;
    private static final int RELEASE_AGAIN_MS = 1_000;

    private final Subscriber client;
    private final RespConnection connection;
    private final BlockedCommand command;
    private final Function<Words, ClientRequest> requests;
    private final Consumer<Failed> breakOrder;
    private final Holding trying;
    private final TopicMemory.Share memory;
    private long weightBytes;
    private long workedNs;
    private long timer = -1;
    private boolean isDriving;
    private boolean isOver;

    private BlockedCall(
            Subscriber client,
            BlockedCommand command,
            Function<Words, ClientRequest> requests,
            Consumer<Failed> breakOrder) {
        this.client = client;
        this.connection = client.connection;
        this.command = command;
        this.requests = requests;
        this.breakOrder = breakOrder;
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
        Options options = connection.session().options();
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
        connection.pipeline().writeAlone(bucket, () -> {
            var command = new BlockedCommand(Clock.nowMs(), Topic.bucketOf(bucket.keyNumber()), spec, words, series);
            if (bucket.crossSlot()) {
                command.tryKeysTogether();
            }
            Consumer<Failed> breakOrder =
                    spec.onlyReads() ? _ -> {} : failed -> connection.pipeline().onWriteFailed(bucket, failed);
            new BlockedCall(
                            Subscriber.of(connection, node),
                            command,
                            one -> request(connection, bucket, one),
                            breakOrder)
                    .begin(words);
        });
    }

    /** Each try carries the user's present rights, which the home checks. */
    private static ClientRequest request(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        Session session = connection.session();
        Step step = session.step(bucket, Objects.requireNonNull(Specs.named(words.name())), words);
        return session.options()
                .request(
                        bucket,
                        step.key(),
                        step.operation(),
                        connection.loop().config().requestTimeoutMs());
    }

    private void begin(Words words) {
        client.blocked = this;
        command.giveWay(Clock.nowMs(), client.broker::hasLine);
        if (!connection.listening().mayWait()) {
            command.stop(Answer.NIL_ARRAY);
        }
        weightBytes = Subscriber.weight(command.topics()) + words.sizeBytes();
        if (trying.tryResize(weightBytes)) {
            drive();
        } else {
            breakOrder.accept(Gate.REFUSAL);
            end(Reply.error(RespConnection.NO_ROOM));
        }
    }

    /** Only a command that has found its keys empty needs room among the topics. */
    private void join() {
        if (!memory.take(connection.admission().userName(), bucket(), weightBytes)) {
            breakOrder.accept(Gate.REFUSAL);
            throw new Refusal(Subscriber.NO_ROOM);
        }
        trying.release();
        client.broker.onBlocked(client.id, connection.admission().userName(), command.topics());
    }

    int bucket() {
        return command.topics().getFirst().baseBucket();
    }

    boolean hasJoined() {
        return command.hasJoined();
    }

    void onWake(Topic key) {
        command.onWake(key);
        drive();
    }

    void stop(Answer answer) {
        command.stop(answer);
        drive();
    }

    void abandon() {
        isOver = true;
        client.blocked = null;
        restUntil(BlockedCommand.NEVER);
        trying.release();
        memory.release();
        if (hasJoined()) {
            client.broker.onUnblocked(client.id, command.topics());
        }
    }

    /** A reply may come while its request is being submitted. The running loop then goes on with it. */
    private void drive() {
        if (isDriving) {
            return;
        }
        isDriving = true;
        try {
            while (isDriving && !isOver) {
                perform(command.next(Clock.nowMs()));
            }
        } catch (Refusal refusal) {
            end(Reply.error(refusal.line()));
        } catch (CommandError error) {
            end(Reply.error(error.line()));
        } catch (Throwable bug) {
            connection.fail(bug);
        }
    }

    private void perform(BlockedCommand.Next next) {
        switch (next) {
            case BlockedCommand.Try(Words words, RequestId id) -> submit(words, id);
            case BlockedCommand.Join() -> join();
            case BlockedCommand.StepBack() -> client.broker.step(new BrokerInput.StepBack(client.id, command.topics()));
            case BlockedCommand.Rest(long untilMs) -> restUntil(untilMs);
            case BlockedCommand.End(Answer answer) -> end(Reply.of(answer));
            case BlockedCommand.Fail(var failed) -> {
                breakOrder.accept(failed);
                end(connection.session().failure(failed));
            }
        }
    }

    private void submit(Words words, @Nullable RequestId id) {
        if (!client.isAdmitted()) {
            throw new Refusal(connection.admission().refusal(words.name()));
        }
        ClientRequest request = requests.apply(words).withId(id);
        long startNs = System.nanoTime();
        connection.loop().requests().submit(request, reply -> {
            long endNs = System.nanoTime();
            workedNs += endNs - startNs;
            connection.loop().meter().finished(request.operation(), reply, startNs, endNs);
            connection.pipeline().noteIfWrite(request.key(), request.operation(), reply, startNs);
            if (id != null && BlockedCommand.leavesReceipt(reply)) {
                release(Programs.release(request), RELEASE_ATTEMPTS);
            }
            command.onReply(Clock.nowMs(), reply);
            drive();
        });
    }

    /** The receipt holds the popped element, and would keep it on the disks until it expires. */
    private void release(ClientRequest release, int attempts) {
        connection.loop().requests().submit(release, reply -> {
            if (reply.failure() != null && attempts > 1) {
                client.context().owner().setTimer(RELEASE_AGAIN_MS, due -> release(release, attempts - 1));
            }
        });
    }

    private void restUntil(long untilMs) {
        isDriving = false;
        Vertx vertx = client.context().owner();
        vertx.cancelTimer(timer);
        if (untilMs != BlockedCommand.NEVER) {
            timer = vertx.setTimer(Math.max(1, untilMs - Clock.nowMs()), due -> drive());
        }
    }

    private void end(Reply reply) {
        abandon();
        connection.session().timer().worked(workedNs);
        connection.listening().end(reply);
    }
}
