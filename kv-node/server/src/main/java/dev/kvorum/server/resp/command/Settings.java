package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.pubsub.ChannelCommands;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code CONFIG}: the node's settings under the names that Redis clients ask for. */
final class Settings {

    static final Needs CONFIG = Needs.of(Need.LOGIN).with(Need.LOGIN, "get", "set");

    /** Redis's choices between encodings change no answer. Kvorum has one encoding, so any wish for them is met. */
    private static final Pattern ENCODING =
            Pattern.compile("(hash|list|z?set)-max-(listpack|ziplist|intset)-(entries|value|size)|list-compress-depth"
                    + "|stream-node-max-(entries|bytes)");

    private static final List<String> CHANGEABLE =
            List.of(ChannelCommands.EVENTS_SETTING, ChannelCommands.SPARSE_SETTING);

    private final NodeView node;
    private final ChannelCommands channels;

    Settings(NodeView node, ChannelCommands channels) {
        this.channels = channels;
        this.node = node;
    }

    void config(RespConnection connection, Arguments arguments) {
        boolean isGet = arguments.word(1).equals("get");
        if (arguments.count() < 3 || (!isGet && arguments.count() % 2 != 0)) {
            throw CONFIG.refusal(arguments);
        }
        if (!isGet && CHANGEABLE.contains(arguments.word(2))) {
            channels.configure(connection, arguments);
        } else {
            connection.session().reply(isGet ? get(connection, arguments) : set(connection, arguments));
        }
    }

    private Reply get(RespConnection connection, Arguments arguments) {
        Map<String, String> all = settings(connection);
        Map<String, Reply> matching = new LinkedHashMap<>();
        for (int i = 2; i < arguments.count(); i++) {
            Glob pattern = new Glob(arguments.word(i));
            all.keySet().stream()
                    .filter(pattern::matches)
                    .forEach(name -> matching.put(name, Reply.bulk(all.getOrDefault(name, ""))));
            if (ENCODING.matcher(arguments.word(i)).matches()) {
                // In Redis, 0 says that small collections have no encoding of their own.
                matching.put(arguments.word(i), Reply.bulk("0"));
            }
        }
        return Reply.map(List.copyOf(matching.keySet()), List.copyOf(matching.values()));
    }

    /** Succeeds where the node already does what is asked. */
    private Reply set(RespConnection connection, Arguments arguments) {
        Map<String, String> all = settings(connection);
        for (int i = 2; i < arguments.count(); i += 2) {
            String present = all.get(arguments.word(i));
            if (present == null && !ENCODING.matcher(arguments.word(i)).matches()) {
                throw new Refusal("ERR Unknown option or number of arguments for CONFIG SET - " + arguments.shown(i));
            }
            if (present != null && !present.equals(arguments.word(i + 1))) {
                throw new Refusal("ERR CONFIG SET failed (possibly related to argument " + arguments.shown(i)
                        + ") - can't set immutable config");
            }
        }
        return Reply.OK;
    }

    static long maxMemory(CurrentRing.@Nullable Bucket bucket) {
        CacheLimit limit = bucket == null ? null : bucket.settings().cacheLimit();
        return limit == null ? 0 : limit.maxBytes();
    }

    static String maxMemoryPolicy(CurrentRing.@Nullable Bucket bucket) {
        CacheLimit limit = bucket == null ? null : bucket.settings().cacheLimit();
        return limit == null ? "noeviction" : limit.policy().toString();
    }

    /** Tools select each database below this number. */
    private int databases(RespConnection connection) {
        CurrentRing founded = node.founded();
        return founded == null
                ? 1
                : 1 + connection.session().selectable(founded).keySet().stream().reduce(0, Math::max);
    }

    private Map<String, String> settings(RespConnection connection) {
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket = founded == null ? null : KeyCommands.bucketOf(connection, founded);
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("appendonly", "yes");
        settings.put("cluster-enabled", connection.session().isSingleServer() ? "no" : "yes");
        settings.put("databases", Integer.toString(databases(connection)));
        if (bucket != null) {
            settings.put(
                    ChannelCommands.SPARSE_SETTING,
                    Integer.toString(node.broker().maxSparseBytes(bucket.number())));
        }
        settings.put("maxclients", Integer.toString(connection.loop().config().connections()));
        settings.put("maxmemory", Long.toString(maxMemory(bucket)));
        settings.put("maxmemory-policy", maxMemoryPolicy(bucket));
        settings.put(
                ChannelCommands.EVENTS_SETTING,
                bucket == null
                        ? ""
                        : node.broker()
                                .read(broker -> broker.flags(bucket.number()).text()));
        settings.put(
                "proto-max-bulk-len",
                Integer.toString(bucket == null ? BucketTraits.PAIR_STANDARD_BYTES : bucket.maxPairBytes()));
        settings.put("save", "");
        settings.put("slowlog-log-slower-than", Long.toString(SlowLog.SLOW_NS / 1_000));
        settings.put("slowlog-max-len", Integer.toString(SlowLog.MAX_ENTRIES));
        settings.put("timeout", Integer.toString(connection.loop().config().idleTimeoutMs() / 1_000));
        return settings;
    }
}
