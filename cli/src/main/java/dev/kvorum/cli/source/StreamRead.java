package dev.kvorum.cli.source;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.value.Bytes;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.StreamId;
import dev.kvorum.cli.value.StreamPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a stream with its counters, groups, consumers and pending entries. */
final class StreamRead {

    /** How many pending entries one piece may hold for all groups together. */
    private static final int MAX_PENDING = 20_000;

    private final Database database;
    private final byte[] key;
    private final Pieces pieces;

    StreamRead(Database database, byte[] key, Pieces pieces) {
        this.database = database;
        this.key = key;
        this.pieces = pieces;
    }

    /** The stream in a reply to {@code XINFO STREAM … FULL}, unless the reply's count has cut something off. */
    static Optional<List<Element>> ofFull(Reply full) {
        List<StreamPart> parts = new ArrayList<>(List.of(counters(full)));
        full.field("entries").items().forEach(entry -> parts.add(entry(entry)));
        boolean isWhole =
                full.field("length").number() == full.field("entries").items().size();
        for (Reply listed : full.field("groups").items()) {
            StreamPart.Group group = group(listed);
            parts.add(group);
            listed.field("consumers").items().forEach(consumer -> parts.add(consumer(group, consumer)));
            List<Reply> pending = listed.field("pending").items();
            pending.forEach(
                    row -> parts.add(pending(group.name(), row, row.item(2).number())));
            isWhole &= listed.field("pel-count").number() == pending.size();
        }
        return isWhole ? Optional.of(inOrder(parts)) : Optional.empty();
    }

    /** Stops at the last id that the stream had at the beginning, so that the counters cover all that is read. */
    void into(Elements elements) {
        Reply before = pieces.ask(Words.of("XINFO", "STREAM", key));
        StreamPart.Counters counters = counters(before);
        List<StreamPart> head = new ArrayList<>(List.of(counters));
        List<Bytes> waiting = new ArrayList<>();
        for (Reply listed : pieces.ask(Words.of("XINFO", "GROUPS", key)).items()) {
            StreamPart.Group group = group(listed);
            head.add(group);
            pieces.ask(Words.of("XINFO", "CONSUMERS", key, group.name().array()))
                    .items()
                    .forEach(consumer -> head.add(consumer(group, consumer)));
            if (listed.field("pending").number() > 0) {
                waiting.add(group.name());
            }
        }
        inOrder(head).forEach(elements::add);
        for (StreamId done = StreamId.LOWEST; counters.lastId().isAfter(done); ) {
            done = piece(done.next(), counters.lastId(), waiting, elements);
        }
        dropTrimmed(first(before), elements);
    }

    /**
     * A trim that overtakes the read leaves a gap behind the entries that were read first. That would look like a
     * deletion, and raise the copy's highest deleted id.
     */
    private void dropTrimmed(Optional<StreamId> formerFirst, Elements elements) {
        Optional<StreamId> first = first(pieces.ask(Words.of("XINFO", "STREAM", key)));
        if (!first.equals(formerFirst)) {
            elements.removeIf(element -> StreamPart.isEntry(element)
                    && first.map(id -> id.isAfter(StreamPart.of(element).id())).orElse(true));
        }
    }

    private static Optional<StreamId> first(Reply stream) {
        return stream.field("first-entry").items().stream().findFirst().map(StreamRead::id);
    }

    /** Adds entries and pending entries up to the highest id for which both are complete, and returns that id. */
    private StreamId piece(StreamId from, StreamId last, List<Bytes> groups, Elements elements) {
        int most = Math.max(1, MAX_PENDING / Math.max(1, groups.size()));
        Pieces.Piece piece = pieces.next(count -> Words.of("XRANGE", key, from, last, "COUNT", Math.min(count, most)));
        List<StreamPart> parts = new ArrayList<>();
        piece.reply().items().forEach(entry -> parts.add(entry(entry)));
        StreamId until = parts.size() < Math.min(piece.asked(), most)
                ? last
                : parts.getLast().id();
        for (Bytes group : groups) {
            Reply reply = withTime(Words.of("XPENDING", key, group.array(), from, until, most));
            long nowMs = reply.item(1).timeMs();
            reply.item(0)
                    .items()
                    .forEach(row ->
                            parts.add(pending(group, row, nowMs - row.item(2).number())));
            until = reply.item(0).items().size() < most
                    ? until
                    : parts.getLast().id();
        }
        StreamId end = until;
        parts.removeIf(part -> part.id().isAfter(end));
        inOrder(parts).forEach(elements::add);
        return end;
    }

    /** A node would answer a pipelined {@code TIME} at once, long before the leader reads the stream. */
    private Reply withTime(Words command) {
        return database.isBucket()
                ? pieces.ask(List.of(Words.of("MULTI"), command, Words.of("TIME"), Words.of("EXEC")))
                        .item(3)
                : pieces.ask(List.of(command, Words.of("TIME")));
    }

    private static List<Element> inOrder(List<StreamPart> parts) {
        return parts.stream()
                .sorted(StreamPart::compare)
                .map(StreamPart::element)
                .toList();
    }

    private static StreamPart.Counters counters(Reply stream) {
        Reply deleted = stream.field("max-deleted-entry-id");
        return new StreamPart.Counters(
                id(stream.field("last-generated-id")),
                counter(stream.field("entries-added")),
                deleted.isNull() ? StreamId.LOWEST : id(deleted));
    }

    private static StreamPart.Group group(Reply group) {
        return new StreamPart.Group(
                new Bytes(group.field("name").bytes()),
                id(group.field("last-delivered-id")),
                counter(group.field("entries-read")));
    }

    private static StreamPart consumer(StreamPart.Group group, Reply consumer) {
        return new StreamPart.GroupConsumer(
                group.name(), new Bytes(consumer.field("name").bytes()));
    }

    private static StreamPart entry(Reply entry) {
        return new StreamPart.Entry(id(entry.item(0)), entry.item(1).words());
    }

    private static StreamPart pending(Bytes group, Reply row, long deliveredAtMs) {
        return new StreamPart.Pending(
                id(row.item(0)),
                group,
                new Bytes(row.item(1).bytes()),
                deliveredAtMs,
                row.item(3).number());
    }

    private static StreamId id(Reply reply) {
        return StreamId.parse(reply.text());
    }

    private static long counter(Reply reply) {
        return reply.isNull() ? StreamPart.UNKNOWN : reply.number();
    }
}
