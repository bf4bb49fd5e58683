package dev.kvorum.cli.destination;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;

/** A bucket, with a session for each of its databases, and what its nodes can do. For one thread. */
public final class Bucket implements Destination, AutoCloseable {

    private static final int REDIS_DATABASES = 16;
    private static final long MAX_CLOCKS_APART_MS = 60_000;

    private final String name;
    private final Function<String, Session> opener;
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final Map<Integer, Database> readers = new HashMap<>();
    private final Map<String, Boolean> known = new HashMap<>();
    private final ReadWriteLock turns;
    private int databases;
    private boolean isAskedForFunctions;

    /** The opener makes a session in the bucket or database of a name. */
    public Bucket(String name, Function<String, Session> opener) {
        this(name, opener, new ReentrantReadWriteLock(true));
    }

    private Bucket(String name, Function<String, Session> opener, ReadWriteLock turns) {
        this.turns = turns;
        this.name = name;
        this.opener = opener;
    }

    /** The same bucket with connections of its own, for another thread. */
    public Bucket another() {
        return new Bucket(name, opener, turns);
    }

    /**
     * Does this between two steps of the large values that other threads write. Otherwise each of its transactions
     * would wait for a step in the slot, and a batch of small keys would take a minute.
     */
    public void betweenSteps(Runnable work) {
        holding(turns.writeLock(), work);
    }

    @Override
    public void step(Runnable work) {
        holding(turns.readLock(), work);
    }

    private static void holding(Lock lock, Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    public String name() {
        return name;
    }

    /** 16 for a Redis bucket, and 1 for another bucket or a name such as {@code shop:3}. */
    public int databases() {
        if (databases == 0) {
            session(0).ask("PING");
            try (Session second = opener.apply(name + ":1")) {
                databases = !name.contains(":") && second.ask("PING").error().isEmpty() ? REDIS_DATABASES : 1;
            } catch (TransferException e) {
                if (!String.valueOf(e.getMessage()).matches(".* refuses: (ERR|NOPERM) .*")) {
                    throw e;
                }
                databases = 1;
            }
        }
        return databases;
    }

    public void includeFunctions() {
        isAskedForFunctions = true;
    }

    public boolean isAskedForFunctions() {
        return isAskedForFunctions;
    }

    /** Unless they are asked for, functions are copied only to and from a whole Redis bucket. */
    public boolean copiesFunctions() {
        return isAskedForFunctions || databases() > 1;
    }

    /** A further session in the first database, which the caller closes. */
    public Session newSession() {
        return opener.apply(name);
    }

    public Session session(int database) {
        return sessions.computeIfAbsent(database, _ -> opener.apply(database == 0 ? name : name + ":" + database));
    }

    @Override
    public Session sessionOf(Location location) {
        return session(location.database());
    }

    @Override
    public Reply transactOnce(Session session, List<Words> changes) {
        List<Words> commands = new ArrayList<>(changes);
        commands.addFirst(Words.of("MULTI"));
        commands.add(Words.of("KV.ONCE", UUID.randomUUID(), "EXEC"));
        return session.attempt(commands);
    }

    public Database database(int number) {
        return readers.computeIfAbsent(number, _ -> new Database(session(number), number, Database.Dialect.BUCKET));
    }

    public long nowMs() {
        return session(0).ask("TIME").timeMs();
    }

    /** Why keys of this Redis would expire at the wrong time here, if they would. */
    public Optional<String> clockProblem(RedisSource redis) {
        long apartMs = Math.abs(redis.nowMs() - nowMs());
        return Optional.of("the clocks of Redis and the cluster are " + apartMs / 1_000
                        + " s apart, so keys would expire at the wrong time; synchronize them")
                .filter(_ -> apartMs > MAX_CLOCKS_APART_MS);
    }

    /** Returns why the library was refused, if it was. */
    public Optional<String> load(Pair library) {
        return session(0)
                .attempt("FUNCTION", "LOAD", "REPLACE", library.elements())
                .error();
    }

    /** Returns why the library was not deleted, if it was not. */
    public Optional<String> unload(Pair library) {
        return session(0).attempt("FUNCTION", "DELETE", library.key()).error();
    }

    @Override
    public boolean hasFieldExpiries() {
        return database(0).knowsFieldExpiries();
    }

    @Override
    public String firstWithFieldExpiries() {
        return "nodes of release 0.3.0";
    }

    @Override
    public boolean isBeforeRedis7() {
        return false;
    }

    @Override
    public boolean hasGroups() {
        return known.computeIfAbsent("groups", _ -> database(0).knows("XPENDING", "kvorum", "kvorum"));
    }

    public boolean hasHyperLogLogs() {
        return known.computeIfAbsent("counts", _ -> database(0).knows("PFCOUNT", "kvorum"));
    }

    public boolean allowsScripts() {
        return known.computeIfAbsent(
                "scripts",
                _ -> session(0)
                        .attempt("EVAL_RO", "return 1", 1, "kvorum")
                        .error()
                        .isEmpty());
    }

    /** Why the bucket refuses these commands to a client library, which begins a new connection with {@code HELLO}. */
    public Optional<String> refusalToClient(List<Words> commands) {
        List<Words> all = new ArrayList<>(commands);
        all.addFirst(Words.of("HELLO", 3));
        try (Session fresh = opener.apply(name)) {
            return fresh.attempt(all).error();
        }
    }

    /** Whether a transaction may have any keys. */
    public boolean joinsAllKeys() {
        return joins("kvorum{a}", "kvorum{b}");
    }

    /** Whether scripts and transactions may list keys. The pattern has a hash tag, so that only one slot is read. */
    public boolean listsInTransactions() {
        return !session(0)
                .attempt(List.of(Words.of("MULTI"), Words.of("KEYS", "kvorum{a}"), Words.of("EXEC")))
                .failsWith("ERR");
    }

    /** Whether all its keys lie in one shard. With {@code crossSlot} they do not, although it joins them all. */
    public boolean hasOneSlot() {
        return !session(0).attempt("CLUSTER", "INFO").line("kvorum_slot_").isEmpty();
    }

    /** False for a quorum bucket. */
    public boolean joinsKeysOfSlot() {
        return joins("kvorum{a}1", "kvorum{a}2");
    }

    /** With {@code WATCH}, a bucket does not split the transaction. */
    private boolean joins(String one, String other) {
        return known.computeIfAbsent(one + other, _ -> {
            Reply reply = session(0)
                    .attempt(List.of(
                            Words.of("WATCH", one), Words.of("MULTI"), Words.of("EXISTS", other), Words.of("EXEC")));
            return !reply.failsWith("CROSSSLOT");
        });
    }

    @Override
    public void close() {
        sessions.values().forEach(Session::close);
    }
}
