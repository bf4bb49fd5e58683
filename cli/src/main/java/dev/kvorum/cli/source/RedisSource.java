package dev.kvorum.cli.source;

import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Slots;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * A running Redis, or all masters of the Redis Cluster to which it belongs. This class only reads it, and an export
 * writes through its sessions. Its databases go by the numbers that they have in the bucket: their own if all are
 * copied, and else 0 for the one. For one thread.
 */
public final class RedisSource implements AutoCloseable {

    /** The name of the connections on which {@code import --follow} hears of changes. */
    public static final String FOLLOWER = "kvorum-follow";

    private static final Pattern KEYSPACE = Pattern.compile("(?m)^db(\\d{1,9}):keys=(\\d{1,18})");

    /** In place of a database's number: the session that selects one database after the other. */
    private static final int PROBING = -1;

    private static final int PROBED_DATABASES = 16;

    private final RedisAddress seed;
    private final String password;
    private final @Nullable SSLContext trust;
    private final String serverName;
    private final Map<Choice, Session> sessions = new HashMap<>();
    private final Map<Choice, Database> readers = new HashMap<>();
    private final Map<RedisAddress, Boolean> isKvorum = new HashMap<>();
    private NavigableMap<Long, RedisAddress> slots = new TreeMap<>();

    /** How many databases the bucket takes. */
    private int room = 1;

    private boolean copiesFunctions;
    private boolean mustCopyFunctions;
    private boolean hasSeenOtherDatabase;

    private record Choice(RedisAddress node, int number) {}

    /** How far a read has come: the index of a database of a master, and the cursor in it. */
    public record Place(long index, String cursor) {
        public static final Place START = new Place(0, Database.START);
    }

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

    /** Reads as many databases as the bucket has, unless the address names one. A Redis bucket gets functions. */
    public void fitTo(int databasesOfBucket) {
        room = seed.database() < 0 ? databasesOfBucket : 1;
        copiesFunctions |= databasesOfBucket > 1;
    }

    /** Reads the functions, whatever the bucket is. */
    public void includeFunctions() {
        copiesFunctions = true;
        mustCopyFunctions = true;
    }

    /** How many of the bucket's databases it fills. */
    public int room() {
        return room;
    }

    /** The same source with connections of its own, for another thread. */
    public RedisSource another() {
        RedisSource other = new RedisSource(seed, password, trust, serverName);
        other.room = room;
        return other;
    }

    public boolean isCluster() {
        Session server = session(seed, 0);
        String flag = server.ask("INFO", "cluster").line("cluster_enabled");
        return flag.isEmpty() ? !server.attempt("CLUSTER", "SLOTS").items().isEmpty() : flag.equals("1");
    }

    /** A Redis that is loading its file answers {@code INFO}, but lists only the databases that it has reached. */
    public void awaitLoaded() {
        masters().forEach(master -> master.attempt("EXISTS", "kvorum"));
    }

    public void read(PairSink sink) {
        read(Place.START, sink, _ -> {});
    }

    public void read(Place start, PairSink sink, Consumer<Place> reached) {
        String before = identity();
        awaitLoaded();
        int masters = nodes().size();
        for (int number : sizes().keySet()) {
            for (int master = 0; master < masters; master++) {
                long index = (long) number * masters + master;
                if (index >= start.index()) {
                    new Walk(database(nodes().get(master), number), sink)
                            .from(
                                    index == start.index() ? start.cursor() : Database.START,
                                    "",
                                    cursor -> reached.accept(new Place(index, cursor)));
                    reached.accept(new Place(index + 1, Database.START));
                }
            }
        }
        libraries().ifPresent(all -> all.forEach(library -> sink.pair(0, library)));
        tellWhatStays(sink);
        if (!identity().equals(before)) {
            sink.problem("Redis has restarted or moved slots meanwhile, so keys may be missing; import again");
        }
    }

    /** The libraries of functions; empty if they are not to be copied, or cannot be read. */
    public Optional<List<Pair>> libraries() {
        return copiesFunctions
                ? Optional.of(listLibraries())
                        .filter(listed -> listed.refusal().isEmpty())
                        .map(Database.Libraries::all)
                : Optional.empty();
    }

    /** Every master of a cluster is meant to have the same. */
    private Database.Libraries listLibraries() {
        String count = libraryCount();
        if (count.equals("0")) {
            return new Database.Libraries(List.of(), Optional.empty());
        }
        Database.Libraries listed = database(nodes().getFirst(), 0).libraries();
        return !count.isEmpty() && listed.all().isEmpty() && listed.refusal().isEmpty()
                ? new Database.Libraries(List.of(), Optional.of("FUNCTION LIST is disabled"))
                : listed;
    }

    /** Empty for Kvorum, and for Redis before 7. */
    private String libraryCount() {
        return masters().getFirst().ask("INFO", "memory").line("number_of_libraries");
    }

    private void tellOfFunctions(PairSink sink) {
        Database.Libraries listed = listLibraries();
        if (listed.refusal().isPresent()) {
            boolean hasSome = !libraryCount().isEmpty();
            Consumer<String> report = mustCopyFunctions || (hasSome && copiesFunctions) ? sink::problem : sink::note;
            report.accept("Redis " + (hasSome ? "has" : "may have") + " functions, which cannot be read: "
                    + listed.refusal().get());
        } else if (!copiesFunctions && !listed.all().isEmpty()) {
            missed(sink, "Redis has functions, which are left out; add --functions to include them");
        }
    }

    /** What is left out is a problem, unless the address names one database. */
    private void missed(PairSink sink, String message) {
        if (seed.database() >= 0) {
            sink.note(message);
        } else {
            sink.problem(
                    message + (room == 1 ? ". If you want only the keys of database 0, end the address in /0" : ""));
        }
    }

    /** Names the functions and databases that are not copied. */
    public void tellWhatStays(PairSink sink) {
        tellOfFunctions(sink);
        keyspace().forEach((own, keys) -> {
            if (numberOf(own) < 0) {
                missed(
                        sink,
                        "Redis has keys in several databases; end the address with /" + own + " to import that one"
                                + (room > 1 ? " into another bucket, since this one has " + room + " databases" : "")
                                + (room == 1 && seed.database() < 0 ? ", or import all into a Redis bucket" : ""));
            }
        });
    }

    /**
     * The number of keys in each database that is copied, or 1 if the server does not tell it. Beside database 0, it
     * lists only those that have any.
     */
    public SortedMap<Integer, Long> sizes() {
        SortedMap<Integer, Long> sizes = new TreeMap<>(Map.of(0, 0L));
        keyspace().forEach((own, keys) -> sizes.put(numberOf(own), keys));
        hasSeenOtherDatabase |= sizes.firstKey() < 0;
        return sizes.tailMap(0);
    }

    /** Whether the address names one database, and {@link #sizes} has ever seen keys in another. */
    public boolean isShared() {
        return seed.database() >= 0 && hasSeenOtherDatabase;
    }

    /** Takes the number that the database has in Redis. Any thread may call. */
    public boolean isCopied(int own) {
        return numberOf(own) >= 0;
    }

    /** -1 for a database that is not copied. */
    private int numberOf(int own) {
        int number = own - Math.max(0, seed.database());
        return number >= 0 && number < room ? number : -1;
    }

    private SortedMap<Integer, Long> keyspace() {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        nodes().forEach(node -> keyspace(node).forEach((own, count) -> keys.merge(own, count, Long::sum)));
        return keys;
    }

    /** Kvorum omits a database that it cannot count in time, and a proxy may omit the whole section. */
    private Map<Integer, Long> keyspace(RedisAddress node) {
        Session master = session(node, 0);
        String listed = master.ask("INFO", "keyspace").text();
        Map<Integer, Long> keys = new TreeMap<>();
        KEYSPACE.matcher(listed)
                .results()
                .forEach(line -> keys.put(Integer.valueOf(line.group(1)), Long.valueOf(line.group(2))));
        boolean mayOmit = !listed.contains("# Keyspace")
                || isKvorum.computeIfAbsent(
                        node,
                        _ -> !master.ask("INFO", "server").line("kvorum_state").isEmpty());
        for (int own = 0; mayOmit && own < PROBED_DATABASES; own++) {
            if (!keys.containsKey(own) && mayHaveKeys(node, own)) {
                keys.put(own, 1L);
            }
        }
        return keys;
    }

    /** A database that refuses the scan counts too, so that it is reported. */
    private boolean mayHaveKeys(RedisAddress node, int own) {
        String cursor = Database.START;
        do {
            Reply reply = session(node, PROBING)
                    .attempt(List.of(Words.of("SELECT", own), Words.of("SCAN", cursor, "COUNT", 100)));
            if (reply.item(0).error().isPresent()) {
                return false;
            } else if (reply.error().isPresent()
                    || !reply.item(1).item(1).items().isEmpty()) {
                return true;
            }
            cursor = reply.item(1).item(0).text();
        } while (!cursor.equals(Database.START));
        return false;
    }

    /** Changes when cursors become invalid: each Redis process orders its keys in its own way. */
    public String identity() {
        findMasters();
        // A progress file of release 0.2.0 holds this text, in which the database is never left out.
        return slots.toString().replace("database=-1]", "database=0]")
                + nodes().stream().map(this::runId).collect(Collectors.joining(" "));
    }

    private String runId(RedisAddress node) {
        return session(node, 0).ask("INFO", "server").line("run_id");
    }

    public Census census() {
        Map<RedisAddress, Census.Master> masters = new HashMap<>();
        NavigableMap<Long, Census.Master> bySlot = new TreeMap<>();
        slots().forEach((first, node) -> bySlot.put(first, masters.computeIfAbsent(node, this::count)));
        return new Census(bySlot);
    }

    /** A master that restarts meanwhile is counted again, or one process would be credited with the other's keys. */
    private Census.Master count(RedisAddress node) {
        String before = historyOf(node);
        long keys = copiedKeys(node);
        String after = historyOf(node);
        return new Census.Master(
                node.host() + ":" + node.port(), after, after.equals(before) ? keys : copiedKeys(node));
    }

    /** A replica keeps running when its master restarts empty, but drops its keys and gets a new replication id. */
    private String historyOf(RedisAddress node) {
        Reply replication = session(node, 0).ask("INFO", "replication");
        return runId(node) + (replication.line("role").equals("slave") ? replication.line("master_replid") : "");
    }

    private long copiedKeys(RedisAddress node) {
        return keyspace(node).entrySet().stream()
                .filter(database -> isCopied(database.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /**
     * Differs after every write to any database, also a silent one, but not after an expiry. Empty if a master hides
     * its count, or is a replica, which counts the expiries that it is sent.
     */
    public Optional<String> changeCount() {
        List<String> counts = new ArrayList<>();
        for (Session master : masters()) {
            Reply saves = master.ask("INFO", "persistence");
            String changes = saves.line("rdb_changes_since_last_save");
            if (changes.isEmpty()
                    || master.ask("INFO", "replication").line("role").equals("slave")) {
                return Optional.empty();
            }
            counts.add(changes + "@" + saves.line("rdb_last_save_time"));
        }
        return Optional.of(String.join(" ", counts));
    }

    /** The keys that the masters have evicted since they started, in all databases. */
    public long evictedKeys() {
        return masters().stream()
                .mapToLong(master -> master.ask("INFO", "stats").count("evicted_keys"))
                .sum();
    }

    public long nowMs() {
        return session(seed, 0).ask("TIME").timeMs();
    }

    /** A session for commands about the server, with each master. */
    public List<Session> masters() {
        return nodes().stream().map(node -> session(node, 0)).toList();
    }

    /** A database's part on each master. */
    public List<Database> databases(int number) {
        return nodes().stream().map(node -> database(node, number)).toList();
    }

    /** The keys, by the master that has their slot. */
    public Map<Database, List<byte[]>> owners(int number, List<byte[]> keys) {
        Map<Database, List<byte[]>> owners = new LinkedHashMap<>();
        keys.forEach(key -> owners.computeIfAbsent(owner(number, key), _ -> new ArrayList<>())
                .add(key));
        return owners;
    }

    public Database owner(int number, byte[] key) {
        long slot = slots().size() == 1 ? 0 : Slots.of(key);
        return database(
                Objects.requireNonNullElse(slots.floorEntry(slot), slots.firstEntry())
                        .getValue(),
                number);
    }

    /** Those of the keys that certainly do not exist. */
    public List<byte[]> lacking(int number, List<byte[]> keys) {
        List<byte[]> lacking = new ArrayList<>();
        owners(number, keys).forEach((owner, own) -> lacking.addAll(owner.lacking(own)));
        return lacking;
    }

    /** How far two readings of one expiry can be apart. Redis before 7 tells only the time that is left. */
    public long expiryErrorMs() {
        return database(nodes().getFirst(), 0).dialect() == Database.Dialect.REDIS_BEFORE_7 ? 1_000 : 0;
    }

    /** Asks again which master has which slots. */
    public void findMasters() {
        NavigableMap<Long, RedisAddress> found = new TreeMap<>();
        if (!isCluster()) {
            found.put(0L, seed);
        } else {
            for (Reply range : session(seed, 0).ask("CLUSTER", "SLOTS").items()) {
                Reply master = range.item(2);
                found.put(
                        range.item(0).number(),
                        seed.node(Texts.escaped(master.item(0).bytes()), (int)
                                master.item(1).number()));
            }
        }
        if (found.isEmpty()) {
            throw new TransferException("this node of a Redis Cluster knows no slots; name another");
        }
        slots = found;
    }

    /** The master of each range of slots, by its first slot. */
    private NavigableMap<Long, RedisAddress> slots() {
        if (slots.isEmpty()) {
            findMasters();
        }
        return slots;
    }

    private List<RedisAddress> nodes() {
        return slots().values().stream().distinct().toList();
    }

    private Database database(RedisAddress node, int number) {
        return readers.computeIfAbsent(new Choice(node, number), _ -> {
            Session session = session(node, number);
            boolean isOld = session.attempt("PEXPIRETIME", "kvorum").failsWith("ERR unknown command");
            return new Database(session, number, isOld ? Database.Dialect.REDIS_BEFORE_7 : Database.Dialect.REDIS);
        });
    }

    private Session session(RedisAddress node, int number) {
        int own = number == PROBING ? 0 : number + Math.max(0, seed.database());
        return sessions.computeIfAbsent(
                new Choice(node, number),
                _ -> new Session(
                        "Redis at " + node.host() + ":" + node.port(),
                        () -> dial(node),
                        Words.login(node.user(), password),
                        own == 0 ? List.of() : List.of(Words.of("SELECT", own))));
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
