package dev.kvorum.cli.transfer;

import dev.kvorum.cli.format.Kind;
import dev.kvorum.cli.format.Pair;
import dev.kvorum.cli.format.PairSink;
import dev.kvorum.cli.format.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the keys of one Redis server or one bucket, page by page. It holds one value at a time. */
public final class Walk {

    static final String START = "0";
    private static final int PAGE_KEYS = 1_000;

    /** Kvorum's cursor before the first slot. Unlike 0, it lists the whole cluster whatever {@code scanScope} says. */
    private static final String START_OF_CLUSTER = Long.toString(1L << 52);

    /** How many bytes of a hash's field names may wait in memory for the next round of its page. */
    private static final int MAX_WAITING_BYTES = 4_096;

    /** A larger value is asked for alone, because Redis keeps all replies of a pipeline until they are read. */
    private static final int MAX_PIPELINED_BYTES = 256 << 10;

    private static final String HIDDEN = "it was written and deleted at the same time, and is left out";
    private static final Pattern SIBLINGS = Pattern.compile("it has \\d+ siblings$");

    private final Session session;
    private final Dialect dialect;
    private final PairSink sink;
    private final List<Session.Call> calls = new ArrayList<>();
    private final Queue<Runnable> largeReads = new ArrayDeque<>();

    enum Dialect {
        KVORUM,
        REDIS,
        REDIS_WITH_EXPIRING_FIELDS,
        REDIS_BEFORE_7
    }

    Walk(Session session, Dialect dialect, PairSink sink) {
        this.session = session;
        this.dialect = dialect;
        this.sink = sink;
    }

    /** Gives the sink all keys of the session's bucket that begin with the prefix. */
    public static void bucket(Session session, String prefix, PairSink sink) {
        new Walk(session, Dialect.KVORUM, sink).from(START_OF_CLUSTER, prefix, _ -> {});
    }

    /** Tells {@code reached} the next cursor after each page but the last. */
    void from(String cursor, String prefix, Consumer<String> reached) {
        String pattern = prefix.replaceAll("[\\\\*?\\[\\]]", "\\\\$0") + "*";
        for (String next = page(cursor, pattern); !next.equals(START); next = page(next, pattern)) {
            reached.accept(next);
        }
    }

    private String page(String cursor, String pattern) {
        Reply page = session.ask("SCAN", cursor, "COUNT", PAGE_KEYS, "MATCH", pattern);
        page.item(1).items().stream()
                .map(Reply::bytes)
                .forEach(dialect == Dialect.KVORUM ? this::askVersions : this::askKind);
        runCalls();
        while (!largeReads.isEmpty()) {
            largeReads.remove().run();
            runCalls();
        }
        return page.item(0).text();
    }

    private void runCalls() {
        while (!calls.isEmpty()) {
            List<Session.Call> round = List.copyOf(calls);
            calls.clear();
            session.run(round);
        }
    }

    private void askVersions(byte[] key) {
        calls.add(new Session.Call(withExpiry(Words.of("KV.GET", key), key), reply -> {
            if (reply.error().orElse("").startsWith("WRONGTYPE")) {
                onCollection(key, reply.error().orElseThrow());
            } else {
                reply.error().ifPresentOrElse(error -> problem(key, error), () -> onVersions(key, reply));
            }
        }));
    }

    /** Some value of the key is a collection. Nodes of release 0.2.0 do not tell whether there are several. */
    private void onCollection(byte[] key, String error) {
        Optional<String> siblings =
                SIBLINGS.matcher(error).results().map(MatchResult::group).findFirst();
        ask(key, List.of(Words.of("TYPE", key)), reply -> {
            String type = reply.item(0).text();
            if (type.equals("none")) {
                askWhetherHidden(key);
            } else if (siblings.isPresent() || type.equals("string")) {
                problem(key, siblings.orElse("it has siblings of several kinds") + ", and only the newest is exported");
            }
            onKind(key, reply.item(0));
        });
    }

    /** The collection has gone meanwhile, unless a newer sibling that is a deletion hides it from {@code TYPE}. */
    private void askWhetherHidden(byte[] key) {
        calls.add(new Session.Call(List.of(Words.of("KV.GET", key), Words.of("TYPE", key)), reply -> {
            if (reply.error().isPresent() && reply.item(1).text().equals("none")) {
                problem(key, HIDDEN);
            }
        }));
    }

    private void onVersions(byte[] key, Reply reply) {
        Reply read = reply.item(0);
        int siblings = read.field("siblings").items().size();
        if (read.field("value").isNull()) {
            return;
        }
        // PEXPIRETIME goes by the newest sibling, also if that is a deletion. The older value's own time is in ttl.
        if (reply.item(1).number() < Pair.NEVER
                && (read.field("ttl").number() < 0 || read.field("ttl").number() > 1_000)) {
            problem(key, HIDDEN);
        } else if (siblings > 0) {
            problem(key, "it has " + siblings + " siblings, and only the newest is exported");
        }
        emit(
                key,
                Kind.STRING,
                List.of(read.field("value").bytes()),
                read.field("type").text(),
                reply);
    }

    private void askKind(byte[] key) {
        ask(key, List.of(Words.of("TYPE", key)), reply -> onKind(key, reply.item(0)));
    }

    private void onKind(byte[] key, Reply type) {
        if (!type.text().equals("none")) {
            Kind.named(type.text())
                    .ifPresentOrElse(
                            kind -> askSize(key, kind),
                            () -> problem(key, "its type " + Texts.escaped(type.bytes()) + " cannot be copied"));
        }
    }

    /** Reading a huge value would stall a Redis that is in use, only for the value to be refused. */
    private void askSize(byte[] key, Kind kind) {
        String command = switch (kind) {
            case STRING -> "STRLEN";
            case LIST -> "LLEN";
            case SET -> "SCARD";
            case HASH -> "HLEN";
            case ZSET -> "ZCARD";
        };
        ask(key, List.of(Words.of(command, key)), reply -> {
            long size = reply.item(0).number();
            long leastBytes = kind == Kind.STRING ? size : size * kind.partsPerElement() * Pair.PART_BYTES;
            Runnable reading = () -> ask(
                    key, withExpiry(read(key, kind).expecting(leastBytes), key), value -> onValue(key, kind, value));
            if (kind == Kind.STRING && size > Pair.MAX_STRING_BYTES) {
                problem(key, tooLong(size));
            } else if (leastBytes > Pair.MAX_BYTES) {
                problem(key, Wire.TOO_LARGE);
            } else if (leastBytes > MAX_PIPELINED_BYTES) {
                largeReads.add(reading);
            } else {
                reading.run();
            }
        });
    }

    static String tooLong(long stringBytes) {
        return "it has " + stringBytes + " bytes, and no bucket takes more than " + Pair.MAX_STRING_BYTES;
    }

    private static Words read(byte[] key, Kind kind) {
        return switch (kind) {
            case STRING -> Words.of("GET", key);
            case LIST -> Words.of("LRANGE", key, 0, -1);
            case SET -> Words.of("SMEMBERS", key);
            case HASH -> Words.of("HGETALL", key);
            case ZSET -> Words.of("ZRANGE", key, 0, -1, "WITHSCORES");
        };
    }

    private void onValue(byte[] key, Kind kind, Reply reply) {
        Reply value = reply.item(0);
        List<Reply> parts = new ArrayList<>(kind == Kind.STRING && !value.isNull() ? List.of(value) : value.items());
        for (int i = 0; kind == Kind.ZSET && i < parts.size(); i += 2) {
            Collections.swap(parts, i, i + 1);
        }
        if (kind == Kind.STRING && isHyperLogLog(value)) {
            sink.note(Tally.about(0, key, "it is a HyperLogLog, and is copied as a string that Kvorum cannot count"));
        } else if (kind == Kind.HASH && dialect == Dialect.REDIS_WITH_EXPIRING_FIELDS) {
            List<Reply> names = IntStream.range(0, parts.size() / 2)
                    .mapToObj(i -> parts.get(2 * i))
                    .toList();
            if (names.stream()
                            .mapToLong(name -> name.bytes().length + Pair.PART_BYTES)
                            .sum()
                    > MAX_WAITING_BYTES) {
                largeReads.add(() -> ask(
                        key,
                        List.of(Words.of("HKEYS", key)),
                        keys -> askFieldExpiries(key, keys.item(0).items())));
            } else {
                askFieldExpiries(key, names);
            }
        }
        emit(key, kind, parts.stream().map(Reply::bytes).toList(), Pair.OCTETS, reply);
    }

    /** Its header has 16 bytes: the magic word, then 0 for dense or 1 for sparse. */
    private static boolean isHyperLogLog(Reply value) {
        byte[] bytes = value.bytes();
        return bytes.length >= 16
                && (bytes[4] == 0 || bytes[4] == 1)
                && value.text().startsWith("HYLL");
    }

    private void askFieldExpiries(byte[] key, List<Reply> names) {
        if (names.isEmpty()) {
            return;
        }
        Words question = Words.of("HPTTL", key, "FIELDS", names.size())
                .and(names.stream().map(Reply::bytes).toList());
        ask(key, List.of(question), reply -> {
            // A field that has gone since it was copied has probably expired.
            long expiring = reply.item(0).items().stream()
                    .filter(ttl -> ttl.number() != Pair.NEVER)
                    .count();
            if (expiring > 0) {
                problem(key, expiring + " of its fields would expire in Redis, but not in the copy");
            }
        });
    }

    private List<Words> withExpiry(Words read, byte[] key) {
        return dialect == Dialect.REDIS_BEFORE_7
                ? List.of(read, Words.of("PTTL", key), Words.of("TIME"))
                : List.of(read, Words.of("PEXPIRETIME", key));
    }

    /** Passes on a key unless it has gone since it was listed. */
    private void emit(byte[] key, Kind kind, List<byte[]> parts, String contentType, Reply reply) {
        long expiry = reply.item(1).number();
        if (expiry >= 0 && dialect == Dialect.REDIS_BEFORE_7) {
            expiry += reply.item(2).timeMs();
        }
        if (!parts.isEmpty() && expiry >= Pair.NEVER) {
            sink.pair(0, new Pair(key, kind, parts, contentType, expiry));
        }
    }

    private void ask(byte[] key, List<Words> commands, Consumer<Reply> then) {
        calls.add(new Session.Call(
                commands,
                reply -> reply.error().ifPresentOrElse(error -> problem(key, error), () -> then.accept(reply))));
    }

    private void problem(byte[] key, String cause) {
        sink.problem(Tally.about(0, key, cause));
    }
}
