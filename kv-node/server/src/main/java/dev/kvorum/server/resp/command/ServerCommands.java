package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.version.Limits;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.PendingReply;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.scan.ByVisibleKeys;
import dev.kvorum.server.resp.scan.VisibleKeys;
import dev.kvorum.server.resp.wire.Endpoint;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Commands about the server: its commands, its state and its settings. */
final class ServerCommands {

    static final Needs COMMAND = Needs.of(Need.LOGIN).with(Need.LOGIN, "count", "docs", "info", "list");

    private static final List<String> SECTIONS =
            List.of("server", "clients", "memory", "persistence", "stats", "replication", "cpu", "cluster", "keyspace");

    private final NodeView node;
    private final ByVisibleKeys<KeyspaceSize> ofNode;
    private final ByVisibleKeys<KeyspaceSize> ofCluster;
    private final Supplier<CommandTable> table;
    private final long startedNs = System.nanoTime();

    ServerCommands(NodeView node, Vertx vertx, Supplier<CommandTable> table) {
        this.node = node;
        this.ofNode =
                sizes(vertx, keys -> node.homeKeys().estimate(keys.bucket().number(), keys::contains));
        this.ofCluster = sizes(
                vertx, keys -> node.homeKeys().estimateCluster(keys.bucket().number(), keys::contains));
        this.table = table;
    }

    private static ByVisibleKeys<KeyspaceSize> sizes(
            Vertx vertx, Function<VisibleKeys, Future<HomeKeys.Answer>> estimate) {
        return new ByVisibleKeys<>(Users.MOST, keys -> new KeyspaceSize(vertx, () -> estimate.apply(keys)));
    }

    void command(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.count() == 1 ? "" : arguments.word(1);
        CommandTable all = table.get();
        List<String> names = new ArrayList<>();
        for (int i = 2; i < arguments.count(); i++) {
            names.add(arguments.word(i));
        }
        switch (subcommand) {
            case "" -> connection.reply(CommandReplies.rows(all, List.of()));
            case "info" -> connection.reply(CommandReplies.rows(all, names));
            case "docs" -> connection.reply(CommandReplies.docs(all, names));
            case "list" -> connection.reply(CommandReplies.names(all));
            case "count" -> connection.reply(Reply.number(all.all().size()));
            default -> throw COMMAND.refusal(arguments);
        }
    }

    void time(RespConnection connection, Arguments arguments) {
        // The own clock has microseconds, so it is shown while it agrees with the cluster's.
        Instant own = Instant.now();
        long clusterMs = node.clusterMs();
        Instant now = Math.abs(clusterMs - own.toEpochMilli()) < 1_000 ? own : Instant.ofEpochMilli(clusterMs);
        connection.reply(out -> {
            out.array(2);
            out.bulk(Long.toString(now.getEpochSecond()));
            out.bulk(Integer.toString(now.getNano() / 1_000));
        });
    }

    void config(RespConnection connection, Arguments arguments) {
        if (!arguments.word(1).equals("get")) {
            throw new Refusal("ERR only CONFIG GET is available: a node is set by its kv-node.yaml");
        }
        if (arguments.count() < 3) {
            throw new Refusal("ERR wrong number of arguments for 'config|get' command");
        }
        Map<String, String> matching = new LinkedHashMap<>();
        for (int i = 2; i < arguments.count(); i++) {
            Glob pattern = new Glob(arguments.word(i));
            settings(connection).forEach((name, value) -> {
                if (pattern.matches(name)) {
                    matching.put(name, value);
                }
            });
        }
        connection.reply(out -> {
            out.map(matching.size());
            matching.forEach((name, value) -> {
                out.bulk(name);
                out.bulk(value);
            });
        });
    }

    /** Tools select each database below this number. */
    private int databases() {
        CurrentRing founded = node.founded();
        return founded == null
                ? 1
                : 1
                        + founded.buckets().stream()
                                .mapToInt(BucketSettings::database)
                                .reduce(0, Math::max);
    }

    private Map<String, String> settings(RespConnection connection) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("appendonly", "yes");
        settings.put("cluster-enabled", "yes");
        settings.put("databases", Integer.toString(databases()));
        settings.put("maxclients", Integer.toString(connection.loop().config().connections()));
        settings.put("maxmemory", "0");
        settings.put("maxmemory-policy", "noeviction");
        settings.put("proto-max-bulk-len", Integer.toString(Limits.ENTRY_MOST_BYTES));
        settings.put("save", "");
        settings.put("timeout", Integer.toString(connection.loop().config().idleTimeoutMs() / 1_000));
        return settings;
    }

    void info(RespConnection connection, Arguments arguments) {
        Set<String> wanted = new TreeSet<>();
        for (int i = 1; i < arguments.count(); i++) {
            wanted.add(arguments.word(i));
        }
        boolean all = wanted.isEmpty()
                || wanted.contains("all")
                || wanted.contains("default")
                || wanted.contains("everything");
        StringBuilder text = new StringBuilder(1_024);
        for (String section : SECTIONS) {
            if (all || wanted.contains(section)) {
                text.append(text.isEmpty() ? "" : "\r\n");
                section(section, connection, text);
            }
        }
        if (all || wanted.contains("keyspace")) {
            PendingReply.Later pending = connection.replyLater();
            keyspaceLine(connection).onSuccess(line -> connection.answered(pending, Reply.verbatim(text + line)));
        } else {
            connection.reply(Reply.verbatim(text.toString()));
        }
    }

    private Future<String> keyspaceLine(RespConnection connection) {
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket = founded == null ? null : KeyCommands.bucketOf(connection, founded);
        if (bucket == null) {
            return Future.succeededFuture("");
        }
        ByVisibleKeys<KeyspaceSize> sizes = connection.client().endpoint() == null ? ofNode : ofCluster;
        return sizes.of(VisibleKeys.of(bucket, connection.visitor().user())).line();
    }

    private void section(String section, RespConnection connection, StringBuilder text) {
        text.append("# ")
                .append(Character.toUpperCase(section.charAt(0)))
                .append(section.substring(1))
                .append("\r\n");
        switch (section) {
            case "server" -> server(connection.client(), text);
            case "clients" -> {
                line(text, "connected_clients", connection.loop().meter().onAllLoops(RequestMeter::connections));
                line(text, "blocked_clients", 0);
            }
            case "memory" -> memory(text);
            case "persistence" -> line(text, "loading", node.founded() == null ? 1 : 0);
            case "stats" -> stats(connection.loop().meter(), text);
            case "replication" -> {
                line(text, "role", "master");
                line(text, "connected_slaves", 0);
            }
            case "cpu" -> cpu(text);
            case "cluster" -> line(text, "cluster_enabled", 1);
            default -> text.append("");
        }
    }

    private void server(RespClient client, StringBuilder text) {
        Identity identity = node.identity();
        CurrentRing founded = node.founded();
        line(text, "redis_version", ConnectionCommands.REDIS_VERSION);
        line(text, "redis_mode", "cluster");
        line(text, "os", System.getProperty("os.name") + ' ' + System.getProperty("os.arch"));
        line(text, "arch_bits", 64);
        line(text, "process_id", ProcessHandle.current().pid());
        Object own = identity == null ? "" : identity.id();
        line(text, "run_id", founded == null || client.endpoint() == null ? own : Endpoint.id(founded.clusterId()));
        line(text, "uptime_in_seconds", (System.nanoTime() - startedNs) / 1_000_000_000);
        line(text, "kvorum_state", node.standing().state().word());
        line(text, "kvorum_ring_epoch", founded == null ? 0 : founded.ring().epoch());
    }

    private static void stats(RequestMeter meter, StringBuilder text) {
        line(text, "total_connections_received", meter.onAllLoops(RequestMeter::connectionsAccepted));
        line(text, "total_commands_processed", meter.onAllLoops(RequestMeter::commands));
        line(text, "keyspace_hits", meter.onAllLoops(RequestMeter::hits));
        line(text, "keyspace_misses", meter.onAllLoops(RequestMeter::misses));
    }

    private static void memory(StringBuilder text) {
        Runtime runtime = Runtime.getRuntime();
        line(text, "used_memory", runtime.totalMemory() - runtime.freeMemory());
        line(text, "maxmemory", 0);
        line(text, "maxmemory_policy", "noeviction");
    }

    private static void cpu(StringBuilder text) {
        CpuTime used = CpuTime.now();
        line(text, "used_cpu_sys", used.system());
        line(text, "used_cpu_user", used.user());
    }

    private static void line(StringBuilder text, String name, Object value) {
        text.append(name).append(':').append(value).append("\r\n");
    }
}
