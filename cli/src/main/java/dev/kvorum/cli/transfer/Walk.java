package dev.kvorum.cli.transfer;

import dev.kvorum.cli.pairs.Kind;
import dev.kvorum.cli.pairs.Pair;
import dev.kvorum.cli.pairs.PairSink;
import dev.kvorum.cli.pairs.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Reads the keys of one Redis server or one bucket, page by page. It holds one value at a time. */
public final class Walk {

    static final String START = "0";
    private static final int PAGE_KEYS = 1_000;

    private final Session session;
    private final Dialect dialect;
    private final PairSink sink;
    private final List<Session.Call> calls = new ArrayList<>();

    enum Dialect {
        KVORUM,
        REDIS,
        REDIS_BEFORE_7
    }

    Walk(Session session, Dialect dialect, PairSink sink) {
        this.session = session;
        this.dialect = dialect;
        this.sink = sink;
    }

    /** Gives the sink all keys of the session's bucket that begin with the prefix. */
    public static void bucket(Session session, String prefix, PairSink sink) {
        new Walk(session, Dialect.KVORUM, sink).from(START, prefix, _ -> {});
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
        while (!calls.isEmpty()) {
            List<Session.Call> round = List.copyOf(calls);
            calls.clear();
            session.run(round);
        }
        return page.item(0).text();
    }

    private void askVersions(byte[] key) {
        calls.add(new Session.Call(withExpiry(Words.of("KV.GET", key), key), reply -> {
            if (reply.error().orElse("").startsWith("WRONGTYPE")) {
                askKind(key);
            } else {
                reply.error().ifPresentOrElse(error -> problem(key, error), () -> onVersions(key, reply));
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
            problem(key, "it was written and deleted at the same time, and is left out");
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
        ask(key, List.of(Words.of("TYPE", key)), reply -> {
            Reply type = reply.item(0);
            if (!type.text().equals("none")) {
                Kind.named(type.text())
                        .ifPresentOrElse(
                                kind -> askSize(key, kind),
                                () -> problem(key, "its type " + Texts.escaped(type.bytes()) + " cannot be copied"));
            }
        });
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
            if (kind == Kind.STRING && size > Pair.STRING_MOST_BYTES) {
                problem(key, "it has " + size + " bytes, and no bucket takes more than " + Pair.STRING_MOST_BYTES);
            } else if (size * kind.partsPerElement() * Pair.PART_BYTES > Pair.MOST_BYTES) {
                problem(key, Wire.TOO_LARGE);
            } else {
                ask(key, withExpiry(read(key, kind), key), value -> onValue(key, kind, value));
            }
        });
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
        if (kind == Kind.STRING && dialect == Dialect.KVORUM) {
            problem(key, "it has siblings of several kinds, and only the newest is exported");
        }
        emit(key, kind, parts.stream().map(Reply::bytes).toList(), Pair.OCTETS, reply);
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
