package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.client.wire.Fields;
import dev.kvorum.client.wire.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The result of reading a key.
 *
 * @param siblings the values that are neither deleted nor expired, the newest first; more than one after concurrent
 *     writes
 * @param context opaque; a write that passes it back replaces exactly these values
 * @param etag the version, for {@link WriteOptions#ifMatch}; empty if there is no value
 * @param replicas how many replicas answered
 */
public record Entry(List<Value> siblings, String context, String etag, int replicas) {

    private static final Pattern PART =
            Pattern.compile("--\\S+\r\nContent-Type: ([^\r]*)\r\nContent-Length: (\\d+)\r\n\r\n");

    public Entry {
        siblings = List.copyOf(siblings);
    }

    /** In a leader bucket, rises with each write of the slot, and so serves as a fencing token; else 0. */
    public long revision() {
        return Contexts.revisionIn(context);
    }

    /**
     * The newest value. An application that merges concurrent writes reads {@link #siblings} instead.
     *
     * @throws java.util.NoSuchElementException if {@link Bucket#lookUp} has found no value
     */
    public Value value() {
        return siblings.get(0);
    }

    static Entry of(Reply reply) {
        if (reply instanceof Reply.Http answer) {
            return ofHttp(answer);
        }
        Fields fields = Fields.of(reply);
        return new Entry(values(fields), Contexts.of(fields), fields.text("etag"), (int) fields.number("replicas"));
    }

    private static List<Value> values(Fields fields) {
        List<Reply> several = fields.list("siblings");
        if (several.isEmpty()) {
            Reply only = fields.get("value");
            return only instanceof Reply.Nothing ? List.of() : List.of(typed(fields.get("type"), only));
        }
        List<Reply> types = fields.list("types");
        return IntStream.range(0, several.size())
                .mapToObj(at -> typed(types.get(at), several.get(at)))
                .toList();
    }

    private static Value typed(Reply type, Reply value) {
        return new Value(new String(((Reply.Bytes) type).bytes(), ISO_8859_1), ((Reply.Bytes) value).bytes());
    }

    private static Entry ofHttp(Reply.Http answer) {
        List<Value> siblings = switch (answer.status()) {
            case 404 -> List.of();
            case 300 -> parts(answer.body());
            default -> List.of(new Value(answer.header("content-type"), answer.body()));
        };
        return new Entry(
                siblings,
                Contexts.of(answer),
                siblings.isEmpty() ? "" : answer.header("etag"),
                Integer.parseInt(answer.header("kvorum-replicas")));
    }

    /**
     * Parses the {@code multipart/mixed} body in which a node returns a key's siblings. The client uses this form
     * because, unlike the JSON form, it keeps each value byte for byte.
     */
    private static List<Value> parts(byte[] body) {
        List<Value> values = new ArrayList<>();
        String text = new String(body, ISO_8859_1);
        Matcher head = PART.matcher(text);
        while (head.lookingAt()) {
            String type = head.group(1);
            int from = head.end();
            int to = from + Integer.parseInt(head.group(2));
            head.region(to + 2, body.length);
            values.add(new Value(type, Arrays.copyOfRange(body, from, to)));
        }
        // Fail rather than skip a malformed value: a later write with this read's context would delete it unseen.
        if (!text.substring(head.regionStart()).matches("--\\S+--\r\n")) {
            throw new IllegalArgumentException("sibling " + (values.size() + 1) + " is malformed");
        }
        return values;
    }
}
