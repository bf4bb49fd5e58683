package dev.kvorum.cli.source;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reads one value of any size into {@link Elements}. A scan gives each element that stays while it runs, but it is no
 * snapshot. A list has no scan, and its indexes shift when it changes, so it is read at one moment if Redis can afford
 * the reply.
 */
final class LargeRead {

    private static final long MAX_LIST_REPLY_BYTES = 256_000_000;
    private static final int MAX_ATTEMPTS = 3;
    private static final int SLICE_BYTES = 256 << 10;

    private final Database database;
    private final byte[] key;
    private final Pieces pieces;
    private String contentType = Pair.OCTETS;
    private Optional<String> flaw = Optional.empty();

    LargeRead(Database database, byte[] key, BooleanSupplier isUnwanted) {
        this.database = database;
        this.key = key;
        this.pieces = new Pieces(database.session(), isUnwanted);
    }

    Database.Whole run() {
        for (int attempts = 1; ; attempts++) {
            try {
                return new Database.Whole(read(), flaw);
            } catch (Pieces.Unreadable e) {
                String cause = String.valueOf(e.getMessage());
                boolean wasReplaced = cause.matches("(WRONGTYPE|NOGROUP|ERR no such key).*");
                if (!wasReplaced || attempts == MAX_ATTEMPTS) {
                    return new Database.Whole(Optional.empty(), Optional.of(cause));
                }
            }
        }
    }

    private Optional<Pair> read() {
        Reply type = pieces.ask(Words.of("TYPE", key));
        if (type.text().equals("none")) {
            return Optional.empty();
        }
        Kind kind = Kind.named(type.text()).orElseThrow(() -> new Pieces.Unreadable(Replies.uncopied(type)));
        Elements elements = new Elements(kind);
        Optional<Pair> pair = Optional.empty();
        try {
            switch (kind) {
                case STRING, LIBRARY -> string(elements);
                case LIST -> list(elements);
                case SET -> scan("SSCAN", elements);
                case HASH -> scan("HSCAN", elements);
                case ZSET -> scan("ZSCAN", elements);
                case STREAM -> new StreamRead(database, key, pieces).into(elements);
            }
            pair = database.pair(
                    key, elements, contentType, pieces.ask(database.withExpiry(Words.of("TYPE", key), key)));
            return pair;
        } finally {
            if (pair.isEmpty()) {
                elements.close();
            }
        }
    }

    private void string(Elements slices) {
        long length = pieces.ask(Replies.size(key, Kind.STRING)).number();
        if (length > Pair.MAX_STRING_BYTES) {
            // Reading it would stall a Redis that is in use, only for the value to be refused.
            throw new Pieces.Unreadable(Pair.tooLong(length));
        }
        if (isSnapshot()) {
            for (long at = 0; at == 0 || at < length; at += SLICE_BYTES) {
                slices.add(new Element(pieces.ask(Words.of("GETRANGE", key, at, at + SLICE_BYTES - 1))
                        .bytes()));
            }
            return;
        }
        boolean hasVersions = database.dialect() == Database.Dialect.BUCKET_WITH_VERSIONS;
        Reply reply = pieces.ask(
                Words.of(hasVersions ? "KV.GET" : "GET", key).expecting(length).into(slices));
        Reply value = hasVersions ? reply.field("value") : reply;
        contentType = hasVersions ? reply.field("type").text() : Pair.OCTETS;
        if (slices.isEmpty() && !value.isNull()) {
            slices.add(new Element(value.bytes()));
        }
    }

    private boolean isSnapshot() {
        return database.dialect() == Database.Dialect.SNAPSHOT;
    }

    private void list(Elements elements) {
        long length = pieces.ask(Replies.size(key, Kind.LIST)).number();
        List<Element> head = range(0);
        long guessedBytes = length
                * (long) head.stream().mapToLong(Element::sizeBytes).average().orElse(0);
        if (guessedBytes <= MAX_LIST_REPLY_BYTES && !isSnapshot()) {
            pieces.ask(Words.of("LRANGE", key, 0, -1).expecting(guessedBytes).into(elements));
            return;
        }
        for (List<Element> piece = head; !piece.isEmpty() && elements.count() < length; ) {
            piece.forEach(elements::add);
            piece = range(elements.count());
        }
        Element first = new Element(pieces.ask(Words.of("LINDEX", key, 0)).bytes());
        if (!first.equals(head.getFirst())
                || pieces.ask(Replies.size(key, Kind.LIST)).number() != length) {
            flaw = Optional.of("the list has changed while it was read, so elements may be missing or repeated");
        }
    }

    private List<Element> range(long from) {
        return Replies.elements(
                Kind.LIST,
                pieces.next(count -> Words.of("LRANGE", key, from, from + count - 1))
                        .reply());
    }

    private void scan(String command, Elements elements) {
        boolean asksExpiries = elements.kind() == Kind.HASH && mayHaveFieldExpiries();
        String cursor = Database.START;
        do {
            String from = cursor;
            Reply page = pieces.next(count -> Words.of(command, key, from, "COUNT", count))
                    .reply();
            List<Element> piece = Replies.elements(elements.kind(), page.item(1));
            if (asksExpiries && !piece.isEmpty()) {
                piece = Replies.withExpiries(piece, pieces.ask(Replies.fieldExpiries(key, piece)));
            }
            piece.forEach(elements::add);
            cursor = page.item(0).text();
        } while (!cursor.equals(Database.START));
    }

    /** Asking doubles the time of a scan. The first counter is that of Redis, the second that of Valkey. */
    private boolean mayHaveFieldExpiries() {
        return database.knowsFieldExpiries()
                && (database.isBucket()
                        || isSnapshot()
                        || pieces.ask(Words.of("INFO", "keyspace"))
                                .text()
                                .lines()
                                .anyMatch(line -> line.startsWith("db")
                                        && !line.matches(".*(subexpiry|keys_with_volatile_items)=0.*")));
    }
}
