package dev.kvorum.server.resp.pubsub;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.pubsub.ChannelRights;
import dev.kvorum.core.pubsub.EventFlags;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.Topic.Kind;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Subscriptions;
import dev.kvorum.core.redis.table.PubSubCommand;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The commands that subscribe, publish and count, and the setting of keyspace notifications. */
public final class ChannelCommands {
    private static final String EVENTS_SETTING = RedisSetting.EVENTS.word();
    private static final String SPARSE_SETTING = RedisSetting.SPARSE_BYTES.word();

    private static final Reply TOO_MANY_MESSAGES =
            Reply.error("BUSY overloaded too many messages wait to be matched against this bucket's patterns");
    private static final Needs LOGIN = Needs.of(Need.LOGIN);
    private static final Needs PUBSUB =
            LOGIN.with(Need.LIST, "channels", "numsub", "numpat", "shardchannels", "shardnumsub", "help");

    private final NodeView node;
    private final Function<RespConnection, CurrentRing.Bucket> buckets;

    /** The function gives a connection's bucket, and refuses below the feature level. */
    public ChannelCommands(NodeView node, Function<RespConnection, CurrentRing.Bucket> buckets) {
        this.node = node;
        this.buckets = buckets;
    }

    /** All but {@code PUBLISH}, which programs can run too, and so is declared with their commands. */
    public List<Command> commands() {
        List<Command> all = new ArrayList<>(ofKind(Kind.CHANNEL, "channels"));
        all.addAll(ofKind(Kind.PATTERN, "patterns of channels"));
        all.addAll(ofKind(Kind.SHARD_CHANNEL, "shard channels"));
        all.add(command("spublish", 3, LOGIN, "Sends a message on a shard channel.", this::publish));
        all.add(command("pubsub", -2, PUBSUB, "Lists and counts the subscriptions of the cluster.", this::count));
        return all;
    }

    private List<Command> ofKind(Kind kind, String what) {
        Command.Handler on = (connection, arguments) -> subscribe(kind, connection, arguments);
        Command.Handler off = (connection, arguments) -> unsubscribe(kind, connection, arguments);
        return List.of(
                command(Subscriber.prefix(kind) + "subscribe", -2, LOGIN, "Listens to " + what + '.', on),
                command(Subscriber.prefix(kind) + "unsubscribe", -1, LOGIN, "Stops listening to " + what + '.', off));
    }

    private static Command command(String name, int arity, Needs needs, String summary, Command.Handler handler) {
        List<String> flags = name.endsWith("subscribe") ? List.of("pubsub", "noscript") : List.of("pubsub");
        return new Command(name, arity, flags, KeyPlaces.NONE, needs, "pubsub", summary, handler);
    }

    /** Refuses what a {@linkplain Listening#isConfined confined} connection may not send. */
    public static void requireAllowedWhileSubscribed(String name) {
        if (!name.endsWith("subscribe") && !List.of("ping", "quit", "reset").contains(name)) {
            throw new Refusal("ERR Can't execute '" + name + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT"
                    + " / RESET are allowed in this context");
        }
    }

    private void subscribe(Kind kind, RespConnection connection, Arguments arguments) {
        List<Topic> topics = topics(kind, connection, arguments, 1);
        require(topics.stream().allMatch(rights(connection)::maySubscribe), connection, arguments, "read a channel");
        connection.listening().runAlone(() -> Subscriber.of(connection, node).subscribe(kind, topics));
    }

    private void unsubscribe(Kind kind, RespConnection connection, Arguments arguments) {
        List<Topic> topics = topics(kind, connection, arguments, 1);
        connection.listening().runAlone(() -> Subscriber.of(connection, node).unsubscribe(kind, topics));
    }

    /** It waits for the connection's earlier writes, because its receivers will look for them. */
    public void publish(RespConnection connection, Arguments arguments) {
        Kind kind = arguments.word(0).equals("spublish") ? Kind.SHARD_CHANNEL : Kind.CHANNEL;
        Topic channel = topic(buckets.apply(connection), kind, arguments.bytes(1));
        require(rights(connection).mayPublish(channel.bytes()), connection, arguments, "write this channel");
        int maxBytes = Math.max(
                Budget.LARGE_VALUE_BYTES, buckets.apply(connection).settings().maxElementBytes());
        if (arguments.length(1) + arguments.length(2) > maxBytes) {
            throw new Refusal(
                    "ERR value_too_large channel and message have at most " + maxBytes + " bytes in this bucket");
        }
        if (connection.session().isQueueing()) {
            connection.session().call(buckets.apply(connection), queued(kind), arguments.words(connection));
            return;
        }
        var message = BrokerMessage.Published.on(channel, arguments.bytes(2));
        CurrentRing.Bucket bucket = buckets.apply(connection);
        Runnable publish = () -> send(connection, bucket, message);
        if (message.content().length <= Budget.LARGE_VALUE_BYTES) {
            connection.listening().writeAlone(bucket, publish);
        } else {
            Subscriber.of(connection, node).publishWhenLinksAreFree(bucket, message, publish);
        }
    }

    private Spec queued(Kind kind) {
        CurrentRing founded = Objects.requireNonNull(node.founded());
        if (kind == Kind.SHARD_CHANNEL && !founded.has(Feature.QUEUED_SHARD_MESSAGES)) {
            throw new Refusal(
                    founded.awaitsFirstLevel()
                            ? ErrorLines.NEW_CLUSTER
                            : Feature.QUEUED_SHARD_MESSAGES.refusalOf("SPUBLISH after MULTI"));
        }
        return Objects.requireNonNull(Specs.inPrograms(kind == Kind.SHARD_CHANNEL ? "SPUBLISH" : "PUBLISH"));
    }

    private void send(RespConnection connection, CurrentRing.Bucket bucket, BrokerMessage.Published message) {
        Runnable onSent = connection.pipeline().beginEffect();
        node.broker().publish(message, connection.loop().context(), receivers -> {
            onSent.run();
            Reply reply = receivers.isPresent() ? Reply.number(receivers.getAsLong()) : TOO_MANY_MESSAGES;
            if (receivers.isEmpty()) {
                connection.pipeline().onRefused(bucket.settings(), Gate.REFUSAL);
            }
            Runnable end = () -> connection.listening().end(reply);
            if (node.broker().isBusy()) {
                connection.loop().after(1 + message.sizeBytes() / 16_384, end);
            } else {
                end.run();
            }
        });
    }

    private void count(RespConnection connection, Arguments arguments) {
        Subscriptions all =
                node.broker().subscriptions(buckets.apply(connection).number());
        var command = new PubSubCommand(all, rights(connection)::mayRead, _ -> {});
        connection.session().reply(Reply.of(command.run(arguments.words(connection))));
    }

    /** The connection's bucket, if it may change that bucket's settings. */
    public CurrentRing.Bucket configurable(RespConnection connection, Arguments arguments) {
        require(mayConfigure(connection), connection, arguments, "write all keys");
        return buckets.apply(connection);
    }

    public boolean mayConfigure(RespConnection connection) {
        return rights(connection).mayConfigure();
    }

    /** Carries out {@code CONFIG SET} of a setting that the brokers spread below feature level 23. */
    public void configure(RespConnection connection, Arguments arguments) {
        int bucket = configurable(connection, arguments).number();
        if (connection.session().isQueueing() || arguments.count() != 4) {
            throw new Refusal("ERR bad_request set " + arguments.word(2) + " alone, and outside a transaction");
        }
        BrokerInput change = arguments.word(2).equals(EVENTS_SETTING)
                ? new BrokerInput.Configure(bucket, eventFlags(arguments), node.clusterMs())
                : new BrokerInput.LimitSparse(bucket, sparseBytes(arguments), node.clusterMs());
        connection.listening().runAlone(() -> Subscriber.of(connection, node).announce(change, Reply.OK));
    }

    private int sparseBytes(Arguments arguments) {
        if (!Objects.requireNonNull(node.founded()).has(Feature.EXTENDED_COMMANDS)) {
            throw new Refusal(Feature.EXTENDED_COMMANDS.refusalOf(SPARSE_SETTING));
        }
        if (!arguments.word(3).matches("\\d{1,9}")) {
            throw new Refusal("ERR CONFIG SET failed (possibly related to argument '" + SPARSE_SETTING
                    + "') - argument must be a number of bytes");
        }
        return Integer.parseInt(arguments.word(3));
    }

    private static EventFlags eventFlags(Arguments arguments) {
        EventFlags flags = EventFlags.parse(arguments.text(3));
        if (flags == null) {
            throw new Refusal("ERR CONFIG SET failed (possibly related to argument '" + EVENTS_SETTING
                    + "') - Invalid event class character. Use 'Ag$lshzxeKEtdn'.");
        }
        return flags;
    }

    private List<Topic> topics(Kind kind, RespConnection connection, Arguments arguments, int from) {
        CurrentRing.Bucket bucket = buckets.apply(connection);
        return IntStream.range(from, arguments.count())
                .mapToObj(at -> topic(bucket, kind, arguments.bytes(at)))
                .toList();
    }

    private Topic topic(CurrentRing.Bucket bucket, Kind kind, byte[] name) {
        int maxBytes = Objects.requireNonNull(node.founded()).keyLimit().maxBytes() + Topic.PREFIX_BYTES;
        if (name.length > maxBytes) {
            throw new Refusal("ERR key_too_large a channel or pattern has at most " + maxBytes + " bytes");
        }
        return Topic.of(bucket.number(), kind, name);
    }

    private ChannelRights rights(RespConnection connection) {
        return new ChannelRights(
                connection.admission().visitor().user(),
                buckets.apply(connection).name());
    }

    private void require(boolean isAllowed, RespConnection connection, Arguments arguments, String what) {
        if (!isAllowed) {
            String bucket = buckets.apply(connection).name();
            connection.admission().visitor().audit(arguments.word(0), bucket, "forbidden");
            throw new Refusal("NOPERM forbidden user " + connection.admission().userName() + " may not " + what
                    + " in bucket " + bucket);
        }
    }
}
