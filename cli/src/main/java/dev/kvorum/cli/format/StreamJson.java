package dev.kvorum.cli.format;

import static dev.kvorum.cli.format.ElementsJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.value.Bytes;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.StreamId;
import dev.kvorum.cli.value.StreamPart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A part of a stream as a JSON object, whose names tell which part it is. */
final class StreamJson {

    private final Map<String, byte[]> facts;

    private StreamJson(Map<String, byte[]> facts) {
        this.facts = facts;
    }

    static String write(StreamPart part) {
        return switch (part) {
            case StreamPart.Counters(var last, long added, var deleted) ->
                "{\"lastId\":\"" + last + "\",\"entriesAdded\":" + added + ",\"maxDeletedId\":\"" + deleted + "\"}";
            case StreamPart.Group(var name, var last, long read) ->
                "{\"group\":" + text(name.array()) + ",\"lastId\":\"" + last + "\",\"entriesRead\":" + read + "}";
            case StreamPart.GroupConsumer(var group, var name) ->
                "{\"group\":" + text(group.array()) + ",\"consumer\":" + text(name.array()) + "}";
            case StreamPart.Entry(var id, var fields) -> "{\"id\":\"" + id + "\",\"fields\":" + fields(fields) + "}";
            case StreamPart.Pending(var id, var group, var consumer, long atMs, long deliveries) ->
                "{\"id\":\"" + id + "\",\"group\":" + text(group.array()) + ",\"consumer\":" + text(consumer.array())
                        + ",\"deliveredAt\":\"" + Instant.ofEpochMilli(atMs) + "\",\"deliveries\":" + deliveries + "}";
        };
    }

    /** Like a hash, but in pairs also if a name repeats. */
    private static String fields(List<byte[]> words) {
        List<Element> fields = IntStream.range(0, words.size() / 2)
                .mapToObj(i -> new Element(words.get(2 * i), words.get(2 * i + 1)))
                .toList();
        boolean repeats =
                fields.stream().map(field -> new Bytes(field.name())).distinct().count() < fields.size();
        return repeats
                ? fields.stream()
                        .map(field -> ElementsJson.write(
                                Kind.LIST, List.of(new Element(field.name()), new Element(field.value()))))
                        .collect(Collectors.joining(",", "[", "]"))
                : ElementsJson.write(Kind.HASH, fields);
    }

    /** The facts are sorted by their names. Throws {@link NumberFormatException} for a malformed id or number. */
    static Optional<StreamPart> read(Map<String, byte[]> facts, List<byte[]> fields) {
        return new StreamJson(facts).part(fields);
    }

    private Optional<StreamPart> part(List<byte[]> fields) {
        return Optional.ofNullable(
                switch (String.join(" ", facts.keySet()) + (fields.isEmpty() ? "" : " fields")) {
                    case "entriesAdded lastId maxDeletedId" ->
                        new StreamPart.Counters(id("lastId"), number("entriesAdded"), id("maxDeletedId"));
                    case "entriesRead group lastId" ->
                        new StreamPart.Group(bytes("group"), id("lastId"), number("entriesRead"));
                    case "consumer group" -> new StreamPart.GroupConsumer(bytes("group"), bytes("consumer"));
                    case "id fields" -> new StreamPart.Entry(id("id"), fields);
                    case "consumer deliveredAt deliveries group id" ->
                        new StreamPart.Pending(
                                id("id"),
                                bytes("group"),
                                bytes("consumer"),
                                Row.time("deliveredAt", string("deliveredAt")),
                                number("deliveries"));
                    default -> null;
                });
    }

    private Bytes bytes(String name) {
        return new Bytes(Objects.requireNonNull(facts.get(name)));
    }

    private String string(String name) {
        return new String(bytes(name).array(), UTF_8);
    }

    private StreamId id(String name) {
        return StreamId.parse(string(name));
    }

    private long number(String name) {
        return Long.parseLong(string(name));
    }
}
