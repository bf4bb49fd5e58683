package dev.kvorum.cli.transfer;

import dev.kvorum.cli.format.PairSink;
import dev.kvorum.cli.format.Texts;
import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A running Redis, or all masters of the Redis Cluster to which it belongs. It is only read. */
public final class RedisSource implements AutoCloseable {

    private final RedisAddress seed;
    private final String password;
    private final @Nullable SSLContext trust;
    private final String serverName;
    private final Map<RedisAddress, Session> sessions = new LinkedHashMap<>();

    /**
     * The password may be empty. Without {@code trust}, connections are plain.
     *
     * @param serverName what the certificates of all nodes must cover; empty for each node's own host
     */
    public RedisSource(RedisAddress seed, String password, @Nullable SSLContext trust, String serverName) {
        this.seed = seed;
        this.password = password;
        this.trust = trust;
        this.serverName = serverName;
    }

    public boolean isCluster() {
        return session(seed).ask("INFO", "cluster").line("cluster_enabled").equals("1");
    }

    public void read(PairSink sink) {
        read(Bookmark.Place.START, sink, _ -> {});
    }

    void read(Bookmark.Place start, PairSink sink, Consumer<Bookmark.Place> reached) {
        String before = identity();
        List<Session> masters = masters(slots());
        for (long next = start.count(); next < masters.size(); next++) {
            long index = next;
            Session master = masters.get((int) index);
            Walk.Dialect dialect = dialect(master);
            new Walk(master, dialect, sink)
                    .from(
                            index == start.count() ? start.mark() : Walk.START,
                            "",
                            cursor -> reached.accept(new Bookmark.Place(index, cursor)));
            tellWhatStays(master.ask("INFO", "keyspace"), dialect, sink);
            reached.accept(new Bookmark.Place(index + 1, Walk.START));
        }
        if (!identity().equals(before)) {
            sink.problem("Redis has restarted or moved slots meanwhile, so keys may be missing; import again");
        }
    }

    /** Changes when cursors become invalid: each Redis process orders its keys in its own way. */
    String identity() {
        Map<Long, RedisAddress> slots = slots();
        return slots
                + masters(slots).stream()
                        .map(master -> master.ask("INFO", "server").line("run_id"))
                        .collect(Collectors.joining(" "));
    }

    long nowMs() {
        return session(seed).ask("TIME").timeMs();
    }

    private Walk.Dialect dialect(Session master) {
        if (hasExpiringFields(master.ask("INFO", "keyspace"))) {
            return Walk.Dialect.REDIS_WITH_EXPIRING_FIELDS;
        }
        boolean isOld = master.attempt(List.of(Words.of("PEXPIRETIME", "kvorum")))
                .error()
                .orElse("")
                .startsWith("ERR unknown command");
        return isOld ? Walk.Dialect.REDIS_BEFORE_7 : Walk.Dialect.REDIS;
    }

    /** The first name is that of Redis, the second that of Valkey. */
    private boolean hasExpiringFields(Reply keyspace) {
        return keyspace.line("db" + seed.database()).matches(".*(subexpiry|keys_with_volatile_items)=[1-9].*");
    }

    private void tellWhatStays(Reply keyspace, Walk.Dialect walked, PairSink sink) {
        String own = "db" + seed.database();
        if (walked != Walk.Dialect.REDIS_WITH_EXPIRING_FIELDS && hasExpiringFields(keyspace)) {
            sink.problem("some fields of hashes got expiries meanwhile, and may be copied without them");
        }
        Pattern.compile("(?m)^db(\\d+)")
                .matcher(keyspace.text())
                .results()
                .filter(other -> !other.group().equals(own))
                .forEach(other -> sink.note("Redis has more keys in another database; end the address with /"
                        + other.group(1) + " to import those"));
    }

    /** The master of each range of slots, by its first slot. */
    private Map<Long, RedisAddress> slots() {
        if (!isCluster()) {
            return Map.of(0L, seed);
        }
        Map<Long, RedisAddress> slots = new TreeMap<>();
        for (Reply range : session(seed).ask("CLUSTER", "SLOTS").items()) {
            Reply master = range.item(2);
            slots.put(
                    range.item(0).number(),
                    seed.node(Texts.escaped(master.item(0).bytes()), (int)
                            master.item(1).number()));
        }
        if (slots.isEmpty()) {
            throw new TransferException("this node of a Redis Cluster knows no slots; name another");
        }
        return slots;
    }

    private List<Session> masters(Map<Long, RedisAddress> slots) {
        return slots.values().stream().distinct().map(this::session).toList();
    }

    private Session session(RedisAddress node) {
        return sessions.computeIfAbsent(
                node,
                _ -> new Session(
                        "Redis at " + node.host() + ":" + node.port(),
                        () -> dial(node),
                        Words.login(node.user(), password),
                        node.database() == 0 ? List.of() : List.of(Words.of("SELECT", node.database()))));
    }

    /** Many clusters announce IP addresses, while their certificates hold only the name that clients are given. */
    private Socket dial(RedisAddress node) throws IOException {
        try {
            return node.dial(trust, serverName.isEmpty() ? node.host() : serverName);
        } catch (SSLHandshakeException refused) {
            if (serverName.isEmpty() && node.isNumeric() && !seed.isNumeric()) {
                return node.dial(trust, seed.host());
            }
            throw new IOException(refused.getMessage() + "; check --redis-ca and --redis-server-name", refused);
        }
    }

    @Override
    public void close() {
        sessions.values().forEach(Session::close);
    }
}
