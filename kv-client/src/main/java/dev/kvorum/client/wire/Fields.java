package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.List;

/** The map with which a {@code KV.*} command answers. Each method throws if its field is missing or of another type. */
public record Fields(List<Reply> pairs) {

    public static Fields of(Reply reply) {
        return new Fields(((Reply.Many) reply).elements());
    }

    public Reply get(String name) {
        byte[] wanted = name.getBytes(ISO_8859_1);
        for (int at = 0; at < pairs.size(); at += 2) {
            if (Arrays.equals(((Reply.Bytes) pairs.get(at)).bytes(), wanted)) {
                return pairs.get(at + 1);
            }
        }
        throw new IllegalArgumentException("field " + name + " is missing");
    }

    /** Empty for a null. */
    public String text(String name) {
        Reply field = get(name);
        return field instanceof Reply.Nothing ? "" : ((Reply.Bytes) field).text();
    }

    public long number(String name) {
        return ((Reply.Count) get(name)).number();
    }

    public List<Reply> list(String name) {
        return ((Reply.Many) get(name)).elements();
    }
}
