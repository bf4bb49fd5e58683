package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.pubsub.ChannelCommands;
import dev.kvorum.server.resp.tools.stats.ServerReport;
import dev.kvorum.server.resp.tools.stats.Statistics;
import dev.kvorum.server.resp.tools.tracking.TrackingCommands;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code CONFIG}: the node's settings under the names that Redis clients ask for. */
record Settings(NodeView node, ChannelCommands channels, Statistics statistics, TrackingCommands tracking) {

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

    private static final String SLOWER_THAN = "slowlog-log-slower-than";
    private static final String MAX_LEN = "slowlog-max-len";

    private static final List<String> CHANGEABLE =
            List.of(ChannelCommands.EVENTS_SETTING, ChannelCommands.SPARSE_SETTING);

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
        } else if (arguments.word(2).equals(TrackingCommands.MAX_KEYS_SETTING)) {
            tracking.limit(connection, arguments);
        } else if (CHANGEABLE.contains(arguments.word(2))) {
            channels.configure(connection, arguments);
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

    /** Apart from the limits of the slow log, it succeeds only where the node already does what is asked. */
    private void set(RespConnection connection, Arguments arguments) {
        Map<String, String> all = settings(connection);
        Map<String, Long> limits = new LinkedHashMap<>();
        for (int i = 2; i < arguments.count(); i += 2) {
            String present = all.get(arguments.word(i));
            if (present == null && !ENCODING.matcher(arguments.word(i)).matches()) {
                throw new Refusal("ERR Unknown option or number of arguments for CONFIG SET - " + arguments.shown(i));
            }
            if (arguments.word(i).equals(SLOWER_THAN) || arguments.word(i).equals(MAX_LEN)) {
                limits.put(arguments.word(i), limit(arguments, i));
            } else if (present != null && !present.equals(arguments.word(i + 1))) {
                throw failure(arguments, i, "can't set immutable config");
            }
        }
        if (limits.entrySet().stream().allMatch(it -> it.getValue().toString().equals(all.get(it.getKey())))) {
            connection.session().reply(Reply.OK);
            return;
        }
        requireNoTransaction(connection, "SET of the slow log");
        statistics.limitSlowLog(
                connection,
                former -> new SlowLog.Limits(
                        limits.getOrDefault(SLOWER_THAN, former.slowUs()),
                        limits.getOrDefault(MAX_LEN, (long) former.entries()).intValue()));
    }

    private static long limit(Arguments arguments, int name) {
        long value = arguments.number(name + 1);
        if (arguments.word(name).equals(MAX_LEN) && (value < 0 || value > SlowLog.MAX_ENTRIES)) {
            throw failure(arguments, name, "argument must be between 0 and " + SlowLog.MAX_ENTRIES + " inclusive");
        }
        return value;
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
                    ChannelCommands.SPARSE_SETTING,
                    Integer.toString(node.broker().maxSparseBytes(bucket.number())));
        }
        settings.put("latency-monitor-threshold", "0");
        settings.put("maxclients", Integer.toString(connection.loop().config().connections()));
        settings.put("maxmemory", Long.toString(ServerReport.maxMemory(bucket)));
        settings.put("maxmemory-policy", ServerReport.maxMemoryPolicy(bucket));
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
        SlowLog.Limits slow =
                node.access().slowLog().limits(connection.admission().userName());
        settings.put(SLOWER_THAN, Long.toString(slow.slowUs()));
        settings.put(MAX_LEN, Integer.toString(slow.entries()));
        settings.put(
                "tcp-keepalive", Integer.toString(connection.loop().config().tcpKeepAliveSeconds()));
        settings.put("timeout", Integer.toString(connection.loop().config().idleTimeoutMs() / 1_000));
        if (bucket != null && bucket.isLed()) {
            settings.put(TrackingCommands.MAX_KEYS_SETTING, Long.toString(tracking.maxKeys(bucket.number())));
        }
        return settings;
    }
}
