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
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads many keys in rounds, each one pipeline: their kinds, their sizes, the small values, and field expiries. */
final class SmallReads {

    private static final int MAX_ELEMENTS = 1_000;

    /** A larger string is asked for alone, because Redis keeps all replies of a pipeline until they are read. */
    private static final int MAX_STRING_BYTES = 256 << 10;

    private static final int MAX_REPLY_BYTES = 1 << 20;

    /** How much of hashes may wait in memory for the round of their field expiries. */
    private static final int MAX_WAITING_BYTES = 4 << 20;

    /** After so many rounds, a key that keeps changing its kind is reported. */
    private static final int MAX_ROUNDS = 12;

    private static final Pattern SIBLINGS = Pattern.compile("it has \\d+ siblings$");

    private final Database database;
    private final Found found;
    private final boolean knowsFieldExpiries;
    private final List<Session.Call> calls = new ArrayList<>();
    private long waitingBytes;
    private int rounds;

    SmallReads(Database database, Found found) {
        this.database = database;
        this.found = found;
        this.knowsFieldExpiries = database.knowsFieldExpiries();
    }

    void ask(byte[] key) {
        if (database.dialect() == Database.Dialect.BUCKET_WITH_VERSIONS) {
            askVersions(key);
        } else {
            askKind(key);
        }
    }

    void run() {
        for (; !calls.isEmpty(); rounds++) {
            List<Session.Call> round = List.copyOf(calls);
            calls.clear();
            database.session().run(round);
        }
    }

    private void askVersions(byte[] key) {
        calls.add(new Session.Call(
                database.withExpiry(Words.of("KV.GET", key).within(2 * MAX_REPLY_BYTES), key), reply -> {
                    if (reply.failsWith("WRONGTYPE")) {
                        onCollection(key, reply.error().orElseThrow());
                    } else if (reply.item(0).isTooLarge()) {
                        found.large(at(key), Kind.STRING);
                    } else {
                        onReply(key, reply, _ -> onVersions(key, reply));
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
                problem(key, Replies.HIDDEN);
            }
        }));
    }

    private void onVersions(byte[] key, Reply reply) {
        Reply read = reply.item(0);
        int siblings = read.field("siblings").items().size();
        if (read.field("value").isNull()) {
            found.absent(at(key));
            return;
        }
        // PEXPIRETIME goes by the newest sibling, also if that is a deletion. The older value's own time is in ttl.
        if (reply.item(1).number() < Pair.NEVER
                && (read.field("ttl").number() < 0 || read.field("ttl").number() > 1_000)) {
            problem(key, Replies.HIDDEN);
        } else if (siblings > 0) {
            problem(key, Replies.siblings(siblings));
        }
        Elements value =
                Elements.of(Kind.STRING, List.of(new Element(read.field("value").bytes())));
        emit(key, value, read.field("type").text(), reply);
    }

    private void askKind(byte[] key) {
        ask(key, List.of(Words.of("TYPE", key)), reply -> onKind(key, reply.item(0)));
    }

    private void onKind(byte[] key, Reply type) {
        if (type.text().equals("none")) {
            found.absent(at(key));
        } else {
            Kind.named(type.text())
                    .ifPresentOrElse(kind -> askSize(key, kind), () -> problem(key, Replies.uncopied(type)));
        }
    }

    private void askSize(byte[] key, Kind kind) {
        ask(key, List.of(Replies.size(key, kind)), reply -> {
            long size = reply.item(0).number();
            if (size > (kind == Kind.STRING ? MAX_STRING_BYTES : MAX_ELEMENTS)) {
                found.large(at(key), kind);
            } else {
                askValue(key, kind, size);
            }
        });
    }

    void askValue(byte[] key, Kind kind, long expectedBytes) {
        Words read = switch (kind) {
            case STRING, LIBRARY -> Words.of("GET", key);
            case LIST -> Words.of("LRANGE", key, 0, -1);
            case SET -> Words.of("SMEMBERS", key);
            case HASH -> Words.of("HGETALL", key);
            case ZSET -> Words.of("ZRANGE", key, 0, -1, "WITHSCORES");
            case STREAM -> Words.of("XINFO", "STREAM", key, "FULL", "COUNT", MAX_ELEMENTS);
        };
        List<Words> commands = database.withExpiry(read.expecting(expectedBytes).within(MAX_REPLY_BYTES), key);
        calls.add(new Session.Call(commands, reply -> {
            if (kind == Kind.STREAM && reply.failsWith("ERR no such key")) {
                found.absent(at(key));
            } else if (reply.item(0).isTooLarge() || (kind == Kind.STREAM && reply.failsWith("ERR"))) {
                // Redis before 6 does not know FULL.
                found.large(at(key), kind);
            } else {
                onReply(key, reply, _ -> onValue(key, kind, reply));
            }
        }));
    }

    private void onValue(byte[] key, Kind kind, Reply reply) {
        Optional<List<Element>> whole = Replies.whole(kind, reply.item(0));
        if (whole.isEmpty()) {
            found.large(at(key), kind);
        } else if (kind == Kind.HASH && knowsFieldExpiries && !whole.get().isEmpty()) {
            askFieldExpiries(key, whole.get(), reply);
        } else {
            emit(key, Elements.of(kind, whole.get()), Pair.OCTETS, reply);
        }
    }

    private void askFieldExpiries(byte[] key, List<Element> fields, Reply withExpiry) {
        long bytes = fields.stream().mapToLong(Element::sizeBytes).sum();
        if (waitingBytes + bytes > MAX_WAITING_BYTES) {
            found.large(at(key), Kind.HASH);
            return;
        }
        waitingBytes += bytes;
        ask(
                key,
                List.of(Replies.fieldExpiries(key, fields)),
                reply -> emit(
                        key,
                        Elements.of(Kind.HASH, Replies.withExpiries(fields, reply.item(0))),
                        Pair.OCTETS,
                        withExpiry));
    }

    private void emit(byte[] key, Elements elements, String contentType, Reply withExpiry) {
        database.pair(key, elements, contentType, withExpiry)
                .ifPresentOrElse(found::small, () -> found.absent(at(key)));
    }

    private void ask(byte[] key, List<Words> commands, Consumer<Reply> then) {
        calls.add(new Session.Call(commands, reply -> onReply(key, reply, then)));
    }

    private void onReply(byte[] key, Reply reply, Consumer<Reply> then) {
        Optional<String> error = reply.error();
        if (error.isEmpty()) {
            then.accept(reply);
        } else if (error.get().startsWith("WRONGTYPE") && rounds < MAX_ROUNDS) {
            askKind(key);
        } else {
            problem(key, error.get());
        }
    }

    private void problem(byte[] key, String cause) {
        found.problem(at(key), cause);
    }

    private Location at(byte[] key) {
        return new Location(database.number(), key);
    }
}
