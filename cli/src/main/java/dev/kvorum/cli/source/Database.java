package dev.kvorum.cli.source;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one database of one Redis server, or of a bucket. For one thread. */
public final class Database {

    /** The cursor before the first page, and after the last. */
    public static final String START = "0";

    private static final int PAGE_KEYS = 1_000;

    /** Kvorum's cursor before the first slot. Unlike 0, it lists the whole cluster whatever {@code scanScope} says. */
    private static final String START_OF_CLUSTER = Long.toString(1L << 52);

    private static final Pattern NO_FUNCTIONS =
            Pattern.compile("^ERR (unknown command|nodes_too_old|scripting is not available)");

    private final Session session;
    private final int number;
    private final Dialect dialect;
    private @Nullable Boolean knowsFieldExpiries;

    /** The commands with which it is read. */
    public enum Dialect {
        REDIS,
        REDIS_BEFORE_7,
        BUCKET,
        /** Also reads content types, and reports siblings. */
        BUCKET_WITH_VERSIONS,
        /** A {@link Snapshot}, which gives large values only in pieces. */
        SNAPSHOT
    }

    public record Page(List<byte[]> keys, String next) {}

    /** A key's value unless it is absent or cannot be read, which the caller closes, and what is wrong with it. */
    public record Whole(Optional<Pair> pair, Optional<String> problem) {}

    /** A server's libraries of functions, or why it does not list them. One without the feature has none. */
    public record Libraries(List<Pair> all, Optional<String> refusal) {}

    /** The number is the one that its keys get in their {@link Location}. */
    public Database(Session session, int number, Dialect dialect) {
        this.session = session;
        this.number = number;
        this.dialect = dialect;
    }

    public int number() {
        return number;
    }

    /** The options are further words of {@code SCAN}. */
    public Page page(String cursor, Object... options) {
        List<Object> words = new ArrayList<>(
                List.of("SCAN", isBucket() && cursor.equals(START) ? START_OF_CLUSTER : cursor, "COUNT", PAGE_KEYS));
        words.addAll(List.of(options));
        Reply page = session.ask(words.toArray());
        return new Page(page.item(1).words(), page.item(0).text());
    }

    public void eachPage(Consumer<List<byte[]>> sink, Object... options) {
        String cursor = START;
        do {
            Page page = page(cursor, options);
            sink.accept(page.keys());
            cursor = page.next();
        } while (!cursor.equals(START));
    }

    /** The first thing that the search finds in a page of keys. */
    public <T> Optional<T> findInPages(Function<List<byte[]>, Optional<T>> search) {
        String cursor = START;
        while (true) {
            Page page = page(cursor);
            Optional<T> found = search.apply(page.keys());
            cursor = page.next();
            if (found.isPresent() || cursor.equals(START)) {
                return found;
            }
        }
    }

    /** Reads the small ones of these keys in a few pipelines. */
    public void read(List<byte[]> keys, Found found) {
        SmallReads reads = new SmallReads(this, found);
        keys.forEach(reads::ask);
        reads.run();
    }

    /** Reads the keys of these small pairs. It saves two commands for each key whose kind is the same here. */
    public void readLike(List<Pair> pairs, Found found) {
        SmallReads reads = new SmallReads(this, found);
        pairs.forEach(pair -> reads.askValue(pair.key(), pair.kind(), 0));
        reads.run();
    }

    public Whole readWhole(byte[] key) {
        return readWhole(key, () -> false);
    }

    /** Reads a value of any size. It gives up with a problem once the value is no longer wanted. */
    public Whole readWhole(byte[] key, BooleanSupplier isUnwanted) {
        return new LargeRead(this, key, isUnwanted).run();
    }

    /** Those of the keys that certainly do not exist. */
    public List<byte[]> lacking(List<byte[]> keys) {
        List<byte[]> lacking = new ArrayList<>();
        session.run(keys.stream()
                .map(key -> new Session.Call(List.of(Words.of("EXISTS", key)), reply -> {
                    if (reply.item(0).text().equals("0")) {
                        lacking.add(key);
                    }
                }))
                .toList());
        return lacking;
    }

    /** Begins to look out for writes to these keys. Unlike tracking, {@code WATCH} tells the databases apart. */
    public Reply watch(List<byte[]> keys) {
        return session.attempt(keys.stream().map(key -> Words.of("WATCH", key)).toList());
    }

    /** The null if a watched key was written. */
    public Reply endWatch() {
        return session.attempt(List.of(Words.of("MULTI"), Words.of("EXEC"))).item(1);
    }

    /** The server's libraries of functions, which all its databases share. */
    public Libraries libraries() {
        Reply listed = session.attempt("FUNCTION", "LIST", "WITHCODE");
        return new Libraries(
                listed.items().stream().map(Database::library).toList(),
                listed.error().filter(NO_FUNCTIONS.asPredicate().negate()));
    }

    private static Pair library(Reply listed) {
        return new Pair(
                new Location(0, listed.field("library_name").bytes()),
                Elements.of(
                        Kind.LIBRARY,
                        List.of(new Element(listed.field("library_code").bytes()))),
                Pair.OCTETS,
                Pair.NEVER);
    }

    public boolean knowsFieldExpiries() {
        if (knowsFieldExpiries == null) {
            knowsFieldExpiries = dialect == Dialect.SNAPSHOT || knows("HPEXPIRETIME", "kvorum", "FIELDS", 1, "kvorum");
        }
        return knowsFieldExpiries;
    }

    /** Whether the server has this command, which must only read. */
    public boolean knows(Object... words) {
        return !session.attempt(words)
                .error()
                .orElse("")
                .matches("ERR (unknown command|nodes_too_old|.*consumer groups).*");
    }

    public Session session() {
        return session;
    }

    public Dialect dialect() {
        return dialect;
    }

    boolean isBucket() {
        return dialect == Dialect.BUCKET || dialect == Dialect.BUCKET_WITH_VERSIONS;
    }

    /** The command, followed by those that {@link #pair} needs. */
    List<Words> withExpiry(Words read, byte[] key) {
        return dialect == Dialect.REDIS_BEFORE_7
                ? List.of(read, Words.of("PTTL", key), Words.of("TIME"))
                : List.of(read, Words.of("PEXPIRETIME", key));
    }

    /** Empty if the key has gone meanwhile. */
    Optional<Pair> pair(byte[] key, Elements elements, String contentType, Reply withExpiry) {
        long expiry = withExpiry.item(1).number();
        if (expiry >= 0 && dialect == Dialect.REDIS_BEFORE_7) {
            expiry += withExpiry.item(2).timeMs();
        }
        return elements.isEmpty() || expiry < Pair.NEVER
                ? Optional.empty()
                : Optional.of(new Pair(new Location(number, key), elements, contentType, expiry));
    }
}
