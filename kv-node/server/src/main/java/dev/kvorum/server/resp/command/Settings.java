package dev.kvorum.server.resp.command;

import dev.kvorum.core.pubsub.EventFlags;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.pubsub.ChannelCommands;
import dev.kvorum.server.resp.tools.ConfigChanges;
import dev.kvorum.server.resp.tools.stats.ServerReport;
import dev.kvorum.server.resp.tools.stats.Statistics;
import dev.kvorum.server.resp.tools.tracking.TrackingCommands;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code CONFIG}: the node's settings under the names that Redis clients ask for. */
record Settings(
        NodeView node,
        ChannelCommands channels,
        Statistics statistics,
        TrackingCommands tracking,
        ConfigChanges changes) {

    static final Needs CONFIG = Needs.of(Need.LOGIN).with(Need.LOGIN, "get", "set", "resetstat");

    /** Redis's choices between encodings change no answer. Kvorum has one encoding, so any wish for them is met. */
    private static final Pattern ENCODING =
            Pattern.compile("(hash|list|z?set)-max-(listpack|ziplist|intset)-(entries|value|size)|list-compress-depth"
                    + "|stream-node-max-(entries|bytes)");

    /** Those that a pattern finds. */
    private static final List<String> ENCODINGS = List.of(
            "hash-max-listpack-entries",
            "hash-max-listpack-value",
            "set-max-intset-entries",
            "zset-max-listpack-entries",
            "zset-max-listpack-value");

    void config(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.word(1);
        int count = arguments.count();
        if (subcommand.equals("resetstat") && count == 2) {
            requireNoTransaction(connection, "RESETSTAT");
            statistics.reset(connection);
        } else if (subcommand.equals("get") && count > 2) {
            connection.session().reply(get(connection, arguments));
        } else if (!subcommand.equals("set") || count < 3 || count % 2 != 0) {
            throw CONFIG.refusal(arguments);
        } else {
            set(connection, arguments);
        }
    }

    private static void requireNoTransaction(RespConnection connection, String what) {
        if (connection.session().isQueueing()) {
            throw new Refusal("ERR bad_request send CONFIG " + what + " outside a transaction");
        }
    }

    private Reply get(RespConnection connection, Arguments arguments) {
        Map<String, String> all = settings(connection);
        Map<String, Reply> matching = new LinkedHashMap<>();
        for (int i = 2; i < arguments.count(); i++) {
            Glob pattern = new Glob(arguments.word(i));
            Stream.concat(all.keySet().stream(), ENCODINGS.stream())
                    .filter(pattern::matches)
                    .forEach(name -> matching.put(name, Reply.bulk(all.getOrDefault(name, "0"))));
            if (ENCODING.matcher(arguments.word(i)).matches()) {
                // In Redis, 0 says that small collections have no encoding of their own.
                matching.put(arguments.word(i), Reply.bulk("0"));
            }
        }
        return Reply.map(List.copyOf(matching.keySet()), List.copyOf(matching.values()));
    }

    private void set(RespConnection connection, Arguments arguments) {
        Map<String, String> present = settings(connection);
        SortedMap<RedisSetting, String> values = changeable(arguments, present);
        CurrentRing founded = node.founded();
        boolean isStored = founded != null && founded.has(Feature.STORED_CONFIG);
        // This node's values may be out of date, so only the authority can tell that nothing changes.
        boolean canStore = isStored
                && !values.isEmpty()
                && channels.mayConfigure(connection)
                && !connection.session().isQueueing();
        if (!canStore && values.entrySet().stream().allMatch(each -> isSet(each, present))) {
            connection.session().reply(Reply.OK);
        } else if (isStored) {
            int bucket = channels.configurable(connection, arguments).number();
            requireNoTransaction(connection, "SET");
            changes.set(connection, bucket, values);
        } else {
            setInMemory(connection, arguments, values);
        }
    }

    private static boolean isSet(Map.Entry<RedisSetting, String> value, Map<String, String> present) {
        return value.getValue().equals(present.get(value.getKey().word()));
    }

    /** Any other setting is accepted only where the node already does what is asked. */
    private static SortedMap<RedisSetting, String> changeable(Arguments arguments, Map<String, String> present) {
        SortedMap<RedisSetting, String> values = new TreeMap<>();
        for (int i = 2; i < arguments.count(); i += 2) {
            RedisSetting setting = RedisSetting.named(arguments.word(i));
            String fixed = present.get(arguments.word(i));
            if (setting != null && values.put(setting, value(setting, arguments, i)) != null) {
                throw failure(arguments, i, "duplicate parameter");
            } else if (setting == null
                    && fixed == null
                    && !ENCODING.matcher(arguments.word(i)).matches()) {
                throw new Refusal("ERR Unknown option or number of arguments for CONFIG SET - " + arguments.shown(i));
            } else if (setting == null && fixed != null && !fixed.equals(arguments.word(i + 1))) {
                throw failure(arguments, i, "can't set immutable config");
            }
        }
        return values;
    }

    /** As {@code CONFIG GET} will show it. */
    private static String value(RedisSetting setting, Arguments arguments, int name) {
        String given = arguments.text(name + 1);
        EventFlags flags = setting == RedisSetting.EVENTS ? EventFlags.parse(given) : null;
        String value = flags == null ? given : flags.text();
        String flaw = setting.flawOf(value);
        if (flaw != null) {
            throw failure(arguments, name, flaw);
        }
        return value;
    }

    /** Below feature level 23, each of the three kinds has its own way to the other nodes. */
    private void setInMemory(RespConnection connection, Arguments arguments, SortedMap<RedisSetting, String> values) {
        RedisSetting first = values.firstKey();
        if (first == RedisSetting.TRACKED_KEYS) {
            tracking.limit(connection, arguments);
        } else if (first == RedisSetting.EVENTS || first == RedisSetting.SPARSE_BYTES) {
            channels.configure(connection, arguments);
        } else {
            requireNoTransaction(connection, "SET of the slow log");
            statistics.limitSlowLog(connection, former -> former.under(RedisConfig.NONE.setting(values)));
        }
    }

    private static Refusal failure(Arguments arguments, int name, String why) {
        return new Refusal(
                "ERR CONFIG SET failed (possibly related to argument " + arguments.shown(name) + ") - " + why);
    }

    /** Tools select each database below this number. */
    private int databases(RespConnection connection) {
        CurrentRing founded = node.founded();
        return founded == null
                ? 1
                : 1 + connection.choices().selectable(founded).keySet().stream().reduce(0, Math::max);
    }

    private Map<String, String> settings(RespConnection connection) {
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket = founded == null ? null : KeyCommands.bucketOf(connection, founded);
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("appendonly", "yes");
        settings.put("cluster-enabled", connection.choices().isSingleServer() ? "no" : "yes");
        settings.put("databases", Integer.toString(databases(connection)));
        if (bucket != null) {
            settings.put(
                    RedisSetting.SPARSE_BYTES.word(),
                    Integer.toString(node.broker().maxSparseBytes(bucket.number())));
        }
        settings.put("latency-monitor-threshold", "0");
        settings.put("maxclients", Integer.toString(connection.loop().config().connections()));
        settings.put("maxmemory", Long.toString(ServerReport.maxMemory(bucket)));
        settings.put("maxmemory-policy", ServerReport.maxMemoryPolicy(bucket));
        settings.put(
                RedisSetting.EVENTS.word(),
                bucket == null
                        ? ""
                        : node.broker()
                                .read(broker -> broker.flags(bucket.number()).text()));
        settings.put(
                "proto-max-bulk-len",
                Integer.toString(bucket == null ? BucketTraits.PAIR_STANDARD_BYTES : bucket.maxPairBytes()));
        settings.put("save", "");
        SlowLog.Limits slow = node.access()
                .slowLog()
                .limits(connection.admission().userName())
                .under(bucket == null ? RedisConfig.NONE : bucket.settings().config());
        settings.put(RedisSetting.SLOW_US.word(), Long.toString(slow.slowUs()));
        settings.put(RedisSetting.SLOW_ENTRIES.word(), Integer.toString(slow.entries()));
        settings.put(
                "tcp-keepalive", Integer.toString(connection.loop().config().tcpKeepAliveSeconds()));
        settings.put("timeout", Integer.toString(connection.loop().config().idleTimeoutMs() / 1_000));
        if (bucket != null) {
            settings.put(RedisSetting.TRACKED_KEYS.word(), Long.toString(tracking.maxKeys(bucket.number())));
        }
        return settings;
    }
}
