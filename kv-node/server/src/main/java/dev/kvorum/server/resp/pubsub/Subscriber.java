package dev.kvorum.server.resp.pubsub;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.ChannelRights;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.memory.TopicMemory;
import dev.kvorum.server.resp.connection.LaterReply;
import dev.kvorum.server.resp.connection.Listening;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One connection as the broker's client: its subscriptions, and the blocking command in which it waits. */
final class Subscriber implements Listening.Party, BrokerShell.Client {
    static final String NO_ROOM = "BUSY overloaded this node has no memory for more subscriptions or blocked clients";

    private static final int LOOK_AGAIN_MS = 10;

    final RespConnection connection;
    final BrokerShell broker;
    final long id;

    /** The bucket of the blocking command that is running. */
    CurrentRing.@Nullable Bucket blockedIn;

    private final NodeView node;
    private final Context context;
    private final TopicMemory.Share memory;
    private final Map<Topic.Kind, Set<Topic>> topics = new TreeMap<>();
    private @Nullable Runnable whenSynced;
    private boolean isEnding;

    /** The charge of a large message that this client waits to publish. */
    private final Holding unpublished;

    private Subscriber(RespConnection connection, NodeView node) {
        this.connection = connection;
        this.node = node;
        this.broker = node.broker();
        this.id = connection.client().id();
        this.context = connection.loop().context();
        this.memory = broker.topics().forSubscriber();
        this.unpublished = new Holding(connection.loop().budget().clients());
    }

    static Subscriber of(RespConnection connection, NodeView node) {
        return (Subscriber) connection.listening().party(() -> {
            Subscriber fresh = new Subscriber(connection, node);
            fresh.broker.enter(fresh.id, fresh);
            return fresh;
        });
    }

    /** The letter that the commands and messages of this kind have before their names. */
    static String prefix(Topic.Kind kind) {
        return kind == Topic.Kind.PATTERN ? "p" : kind == Topic.Kind.SHARD_CHANNEL ? "s" : "";
    }

    void subscribe(Topic.Kind kind, List<Topic> named) {
        Set<Topic> own = ofKind(kind);
        List<Topic> fresh =
                named.stream().distinct().filter(topic -> !own.contains(topic)).toList();
        if (!memory.take(connection.admission().userName(), named.getFirst().bucket(), weight(fresh))) {
            connection.listening().end(Reply.error(NO_ROOM));
            return;
        }
        List<Reply> replies = new ArrayList<>();
        for (Topic topic : named) {
            own.add(topic);
            replies.add(confirmation(kind, "subscribe", Reply.bulk(topic.bytes())));
        }
        announce(new BrokerInput.Join(id, fresh), inTurn(replies));
    }

    /** Without names, ends all subscriptions of the kind. */
    void unsubscribe(Topic.Kind kind, List<Topic> named) {
        List<Topic> ended = new ArrayList<>();
        List<Reply> replies = new ArrayList<>();
        for (Topic topic : named.isEmpty() ? List.copyOf(ofKind(kind)) : named) {
            if (ofKind(kind).remove(topic)) {
                ended.add(topic);
            }
            replies.add(confirmation(kind, "unsubscribe", Reply.bulk(topic.bytes())));
        }
        if (replies.isEmpty()) {
            replies.add(confirmation(kind, "unsubscribe", Reply.NOTHING));
        }
        memory.giveBack(weight(ended));
        announce(new BrokerInput.Leave(id, ended), inTurn(replies));
    }

    /** Makes the change, and replies when the other nodes know it. Messages meanwhile queue behind that reply. */
    void announce(BrokerInput change, Reply reply) {
        LaterReply place = connection.replyLater();
        whenSynced = () -> connection.listening().end(place, reply);
        broker.step(change);
        broker.step(new BrokerInput.Sync(id));
    }

    /**
     * Runs {@code publish} in its turn, once little waits for the links, or refuses the command after half of the
     * request timeout. A full link would drop a large message, although its publisher was told of receivers.
     */
    void publishWhenLinksAreFree(CurrentRing.Bucket bucket, Published message, Runnable publish) {
        unpublished.resize((long) Budget.LARGE_VALUE_COPIES * message.sizeBytes());
        int patienceMs = connection.loop().config().requestTimeoutMs() / 2;
        connection
                .machine()
                .writeAlone(
                        bucket.settings(), () -> publishOrWait(bucket, publish, Clock.nowMs() + patienceMs), failed -> {
                            unpublished.release();
                            connection.listening().fail(bucket, failed);
                        });
    }

    private void publishOrWait(CurrentRing.Bucket bucket, Runnable publish, long untilMs) {
        if (!broker.isBusy() && !connection.pipeline().isStopped()) {
            unpublished.release();
            connection
                    .machine()
                    .ifPresent(publish, failed -> connection.listening().fail(bucket, failed));
        } else if (Clock.nowMs() < untilMs && unpublished.bytes() > 0) {
            connection.loop().after(LOOK_AGAIN_MS, () -> publishOrWait(bucket, publish, untilMs));
        } else {
            unpublished.release();
            connection
                    .listening()
                    .fail(
                            bucket,
                            Failed.notApplied(ErrorCode.OVERLOADED, "too many messages wait to be sent; try again"));
        }
    }

    static long weight(List<Topic> all) {
        return all.stream().mapToLong(Topic::weightBytes).sum();
    }

    @Override
    public int subscriptions(Topic.Kind kind) {
        return ofKind(kind).size();
    }

    @Override
    public void checkRights() {
        if (blockedIn != null) {
            deletion(blockedIn.number()).map(Answer::error).ifPresent(this::unblock);
        }
        Optional<String> deleted = all().stream()
                .flatMap(topic -> deletion(topic.baseBucket()).stream())
                .findFirst();
        if (deleted.isPresent()) {
            endOnce(deleted.get());
        } else if (!all().stream()
                .allMatch(topic -> reaches(topic) && rights(topic).maySubscribe(topic))) {
            connection.admission().visitor().audit("subscribe", null, "forbidden");
            connection.abort();
        }
    }

    @Override
    public void leave() {
        broker.forget(id);
        broker.step(new BrokerInput.Leave(id, all()));
        topics.clear();
        memory.release();
        unpublished.release();
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void onMessage(Topic subscribed, Published message) {
        Topic.Kind kind = subscribed.kind();
        if (!ofKind(kind).contains(subscribed)
                || (connection.loop().config().servesSentinelClients() && subscribed.redirectsSentinelClients())
                || !reaches(subscribed)
                || !rights(subscribed).mayRead(message.subject())) {
            return;
        }
        Reply push = out -> {
            out.push(kind == Topic.Kind.PATTERN ? 4 : 3);
            out.bulk(prefix(kind) + "message");
            if (kind == Topic.Kind.PATTERN) {
                out.bulk(subscribed.bytes());
            }
            out.bulk(message.channel().bytes());
            out.bulk(message.content());
        };
        if (!connection.listening().push(new Reply.Sized(message.sizeBytes(), push))) {
            onMissed();
        } else if (connection.listening().isBehind() && message.channel().carriesEvents()) {
            broker.onBehind(subscribed.bucket());
        }
    }

    @Override
    public void onWake(Topic key, WakeCause cause) {
        connection.tell(machine -> machine.onWake(key, cause));
    }

    @Override
    public void onSynced() {
        Runnable reply = whenSynced;
        whenSynced = null;
        if (reply != null) {
            reply.run();
        }
    }

    @Override
    public void onMissed() {
        broker.onTooSlow();
        leave();
        connection.tell(Connection::expel);
        // The broker has forgotten this client, and would leave its SUBSCRIBE unanswered.
        onSynced();
    }

    @Override
    public void unblock(Answer answer) {
        connection.tell(machine -> machine.unblock(answer));
    }

    boolean isAdmitted() {
        return connection.admission().visitor().verdict() == Verdict.ADMITTED;
    }

    private boolean reaches(Topic topic) {
        return isAdmitted() && !connection.choices().isBarred(topic.baseBucket());
    }

    private void endOnce(String error) {
        if (!isEnding) {
            isEnding = true;
            unblock(Answer.NIL_ARRAY);
            connection.refuseAndEnd(error);
        }
    }

    private Optional<String> deletion(int bucket) {
        return Optional.ofNullable(Objects.requireNonNull(node.founded()).deletion(bucket))
                .map(ErrorLines::of);
    }

    private ChannelRights rights(Topic topic) {
        String bucket = Objects.requireNonNull(node.founded())
                .buckets()
                .get(topic.baseBucket())
                .name();
        return new ChannelRights(connection.admission().visitor().user(), bucket);
    }

    private Set<Topic> ofKind(Topic.Kind kind) {
        return topics.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
    }

    private List<Topic> all() {
        return topics.values().stream().flatMap(Set::stream).toList();
    }

    private Reply confirmation(Topic.Kind kind, String verb, Reply name) {
        int count = kind == Topic.Kind.SHARD_CHANNEL
                ? subscriptions(kind)
                : subscriptions(Topic.Kind.CHANNEL) + subscriptions(Topic.Kind.PATTERN);
        return out -> {
            out.push(3);
            out.bulk(prefix(kind) + verb);
            name.writeTo(out);
            out.number(count);
        };
    }

    private Reply inTurn(List<Reply> replies) {
        return connection.listening().audible(out -> replies.forEach(reply -> reply.writeTo(out)));
    }
}
