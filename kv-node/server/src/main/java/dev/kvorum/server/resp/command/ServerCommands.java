package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.server.access.SlowLog;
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
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Commands about the server: its commands, its state and its settings. */
final class ServerCommands {

    static final Needs COMMAND = Needs.of(Need.LOGIN).with(Need.LOGIN, "count", "docs", "getkeys", "info", "list");
    static final Needs SLOWLOG = Needs.of(Need.LOGIN).with(Need.LOGIN, "get", "len", "reset");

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
        return new ByVisibleKeys<>(Users.MAX, keys -> new KeyspaceSize(vertx, () -> estimate.apply(keys)));
    }

    void command(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.count() == 1 ? "" : arguments.word(1);
        CommandTable all = table.get();
        List<String> names = new ArrayList<>();
        for (int i = 2; i < arguments.count(); i++) {
            names.add(arguments.word(i));
        }
        if (subcommand.equals("getkeys") && names.isEmpty()) {
            throw COMMAND.refusal(arguments);
        }
        Reply reply = switch (subcommand) {
            case "", "info" -> CommandReplies.rows(all, names);
            case "docs" -> CommandReplies.docs(all, names);
            case "getkeys" -> CommandReplies.keys(all, arguments.behind(2));
            case "list" -> CommandReplies.names(all);
            case "count" -> Reply.number(all.all().size());
            default -> throw COMMAND.refusal(arguments);
        };
        connection.session().reply(reply);
    }

    void time(RespConnection connection, Arguments arguments) {
        connection.session().reply(out -> {
            // The own clock has microseconds, so it is shown while it agrees with the cluster's.
            Instant own = Instant.now();
            long clusterMs = node.clusterMs();
            Instant now = Math.abs(clusterMs - own.toEpochMilli()) < 1_000 ? own : Instant.ofEpochMilli(clusterMs);
            out.array(2);
            out.bulk(Long.toString(now.getEpochSecond()));
            out.bulk(Integer.toString(now.getNano() / 1_000));
        });
    }

    void slowlog(RespConnection connection, Arguments arguments) {
        SlowLog log = node.access().slowLog();
        List<SlowLog.Entry> entries = log.of(connection.admission().userName());
        switch (arguments.word(1) + ' ' + (arguments.count() - 2)) {
            case "get 0" -> connection.reply(newest(entries, 10));
            case "get 1" -> connection.reply(newest(entries, arguments.number(2)));
            case "len 0" -> connection.reply(Reply.number(entries.size()));
            case "reset 0" -> {
                log.reset(connection.admission().userName());
                connection.reply(Reply.OK);
            }
            default -> throw SLOWLOG.refusal(arguments);
        }
    }

    private static Reply newest(List<SlowLog.Entry> entries, long count) {
        if (count < -1) {
            throw new Refusal("ERR count should be greater than or equal to -1");
        }
        return Reply.array(entries.stream()
                .limit(count == -1 ? entries.size() : count)
                .map(ServerCommands::shown)
                .toList());
    }

    private static Reply shown(SlowLog.Entry entry) {
        SlowLog.Sent sent = entry.sent();
        return Reply.array(List.of(
                Reply.number(entry.id()),
                Reply.number(entry.atMs() / 1_000),
                Reply.number(entry.tookNs() / 1_000),
                Reply.array(sent.words().stream()
                        .map(word -> Reply.bulk(word.getBytes(StandardCharsets.ISO_8859_1)))
                        .toList()),
                Reply.bulk(sent.address()),
                Reply.bulk(sent.clientName())));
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
        if ((all || wanted.contains("keyspace")) && !connection.session().isQueueing()) {
            PendingReply.Later pending = connection.replyLater();
            keyspaceLine(connection).onSuccess(line -> connection.answered(pending, Reply.verbatim(text + line)));
        } else {
            connection.session().reply(Reply.verbatim(text.toString()));
        }
    }

    private Future<String> keyspaceLine(RespConnection connection) {
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket = founded == null ? null : KeyCommands.bucketOf(connection, founded);
        if (bucket == null) {
            return Future.succeededFuture("");
        }
        ByVisibleKeys<KeyspaceSize> sizes = connection.client().isAtEndpoint() ? ofCluster : ofNode;
        return sizes.of(VisibleKeys.of(bucket, connection.admission().visitor().user()))
                .line();
    }

    private void section(String section, RespConnection connection, StringBuilder text) {
        text.append("# ")
                .append(Character.toUpperCase(section.charAt(0)))
                .append(section.substring(1))
                .append("\r\n");
        switch (section) {
            case "server" -> server(connection, text);
            case "clients" -> {
                line(text, "connected_clients", connection.loop().meter().onAllLoops(RequestMeter::connections));
                line(text, "blocked_clients", node.broker().blockedClients());
                line(text, "total_blocking_keys", node.broker().blockingKeys(_ -> true));
                line(text, "total_blocking_keys_on_nokey", node.broker().blockingKeys(Topic.Kind.GROUP::equals));
            }
            case "memory" -> memory(cacheOf(connection), text);
            case "persistence" -> line(text, "loading", node.founded() == null ? 1 : 0);
            case "stats" -> stats(connection.loop().meter(), cacheOf(connection), text);
            case "replication" -> {
                line(text, "role", "master");
                line(text, "connected_slaves", 0);
            }
            case "cpu" -> cpu(text);
            case "cluster" -> line(text, "cluster_enabled", connection.session().isSingleServer() ? 0 : 1);
            default -> text.append("");
        }
    }

    private void server(RespConnection connection, StringBuilder text) {
        RespClient client = connection.client();
        Identity identity = node.identity();
        CurrentRing founded = node.founded();
        line(text, "redis_version", ConnectionCommands.REDIS_VERSION);
        line(text, "redis_mode", ConnectionCommands.mode(connection));
        line(text, "os", System.getProperty("os.name") + ' ' + System.getProperty("os.arch"));
        line(text, "arch_bits", 64);
        line(text, "process_id", ProcessHandle.current().pid());
        Object own = identity == null ? "" : identity.id();
        line(text, "run_id", founded == null || !client.isAtEndpoint() ? own : Endpoint.id(founded.clusterId()));
        line(text, "uptime_in_seconds", (System.nanoTime() - startedNs) / 1_000_000_000);
        line(text, "uptime_in_days", (System.nanoTime() - startedNs) / 86_400_000_000_000L);
        line(text, "kvorum_state", node.standing().state().word());
        line(text, "kvorum_ring_epoch", founded == null ? 0 : founded.ring().epoch());
    }

    private void stats(RequestMeter meter, CurrentRing.@Nullable Bucket cache, StringBuilder text) {
        line(text, "total_connections_received", meter.onAllLoops(RequestMeter::connectionsAccepted));
        line(text, "total_commands_processed", meter.onAllLoops(RequestMeter::commands));
        line(
                text,
                "evicted_keys",
                cache == null ? 0 : node.cacheUsage(cache.number()).clusterEvictedKeys());
        line(text, "keyspace_hits", meter.onAllLoops(RequestMeter::hits));
        line(text, "keyspace_misses", meter.onAllLoops(RequestMeter::misses));
    }

    /** The connection's bucket, if it has {@code maxBytes}. */
    private CurrentRing.@Nullable Bucket cacheOf(RespConnection connection) {
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket = founded == null ? null : KeyCommands.bucketOf(connection, founded);
        return bucket == null || bucket.settings().cacheLimit() == null ? null : bucket;
    }

    /** Dashboards divide {@code used_memory} by {@code maxmemory}, so for a cache both are about the bucket. */
    private void memory(CurrentRing.@Nullable Bucket cache, StringBuilder text) {
        Runtime runtime = Runtime.getRuntime();
        long usedBytes = cache == null
                ? runtime.totalMemory() - runtime.freeMemory()
                : node.cacheUsage(cache.number()).clusterBytes();
        line(text, "used_memory", usedBytes);
        line(text, "used_memory_human", String.format(Locale.ROOT, "%.2fM", usedBytes / 1_048_576.0));
        line(text, "number_of_cached_scripts", node.scripts().textCount());
        line(text, "maxmemory", Settings.maxMemory(cache));
        line(text, "maxmemory_policy", Settings.maxMemoryPolicy(cache));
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
