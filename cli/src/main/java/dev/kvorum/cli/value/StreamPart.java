package dev.kvorum.cli.value;

import static dev.kvorum.cli.value.Element.word;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * An element of a stream. A stream is a sequence of them in the order of {@link #compare}: its counters, its groups,
 * their consumers, and then by id each entry, followed by the groups in which it is pending. That is also an order in
 * which commands can build the stream.
 */
public sealed interface StreamPart {

    /** A counter that the server does not know, or that Redis before 7 does not have. */
    long UNKNOWN = -1;

    record Counters(StreamId lastId, long entriesAdded, StreamId maxDeletedId) implements StreamPart {}

    record Group(Bytes name, StreamId lastId, long entriesRead) implements StreamPart {}

    record GroupConsumer(Bytes group, Bytes name) implements StreamPart {}

    /** Each field's name stands before its value. */
    record Entry(StreamId id, List<byte[]> fields) implements StreamPart {}

    /** Its entry may have been deleted. */
    record Pending(StreamId id, Bytes group, Bytes consumer, long deliveredAtMs, long deliveries)
            implements StreamPart {}

    /** The entry that it is about, if any. */
    default StreamId id() {
        return StreamId.LOWEST;
    }

    /** Zero for two states of the same part. */
    static int compare(StreamPart one, StreamPart other) {
        int order = Integer.compare(one.section(), other.section());
        order = order != 0 ? order : one.id().compareTo(other.id());
        return order != 0 ? order : Arrays.compare(one.names(), other.names());
    }

    private Bytes[] names() {
        return switch (this) {
            case Counters _, Entry _ -> new Bytes[0];
            case Group group -> new Bytes[] {group.name()};
            case GroupConsumer consumer -> new Bytes[] {consumer.group(), consumer.name()};
            case Pending pending -> new Bytes[] {pending.group()};
        };
    }

    private int section() {
        return switch (this) {
            case Counters _ -> 0;
            case Group _ -> 1;
            case GroupConsumer _ -> 2;
            case Entry _, Pending _ -> 3;
        };
    }

    default Element element() {
        return switch (this) {
            case Counters(var last, long added, var deleted) ->
                new Element(word("s"), word(last), word(added), word(deleted));
            case Group(var name, var last, long read) -> new Element(word("g"), name.array(), word(last), word(read));
            case GroupConsumer(var group, var name) -> new Element(word("c"), group.array(), name.array());
            case Entry(var id, var fields) ->
                new Element(Stream.concat(Stream.of(word("e"), word(id)), fields.stream())
                        .toArray(byte[][]::new));
            case Pending(var id, var group, var consumer, long atMs, long deliveries) ->
                new Element(word("p"), word(id), group.array(), consumer.array(), word(atMs), word(deliveries));
        };
    }

    static boolean isEntry(Element element) {
        return element.name()[0] == 'e';
    }

    static StreamPart of(Element element) {
        byte[][] words = element.words();
        return switch (words[0][0]) {
            case 's' -> new Counters(idAt(element, 1), numberAt(element, 2), idAt(element, 3));
            case 'g' -> new Group(new Bytes(words[1]), idAt(element, 2), numberAt(element, 3));
            case 'c' -> new GroupConsumer(new Bytes(words[1]), new Bytes(words[2]));
            case 'e' -> new Entry(idAt(element, 1), Arrays.asList(words).subList(2, words.length));
            default ->
                new Pending(
                        idAt(element, 1),
                        new Bytes(words[2]),
                        new Bytes(words[3]),
                        numberAt(element, 4),
                        numberAt(element, 5));
        };
    }

    private static StreamId idAt(Element element, int index) {
        return StreamId.parse(element.text(index));
    }

    private static long numberAt(Element element, int index) {
        return Long.parseLong(element.text(index));
    }
}
