package dev.kvorum.server.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.JsonText;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Shows collections as JSON. {@link CollectionBody} reads the same forms. */
public final class CollectionText {

    /** The kind in the summary of a string. */
    static final String STRING = "string";

    private CollectionText() {}

    /**
     * The bytes that a client gets: a string as it is, a collection as JSON, and of a paged one or a string in chunks
     * only a summary. The fields of a hash that have expired by {@code nowMs} are left out.
     */
    public static byte[] shown(Sibling value, long nowMs) {
        if (value.kind() == Kind.CHUNKED) {
            return summary(STRING, StoredString.length(value));
        }
        CollectionKind kind = CollectionKind.of(value);
        if (kind == null) {
            return value.value();
        }
        if (!PagedTree.isPaged(value.value())) {
            return json(kind, kind.listed(value.value(), nowMs));
        }
        return summary(kind.word(), kind.size(value.value()));
    }

    private static byte[] summary(String kind, long size) {
        return new JsonText()
                .beginObject()
                .field("kind", kind)
                .field("size", size)
                .endObject()
                .toBytes();
    }

    /** The JSON for the answer to {@link CollectionKind#listing}. */
    public static byte[] json(CollectionKind kind, Answer listed) {
        List<Answer> all = elements(listed);
        JsonText json = new JsonText();
        switch (kind) {
            case HASH -> fields(all, json);
            case LIST, SET -> strings(all, json);
            case ZSET -> scores(all, json);
            case STREAM -> entries(all, json);
        }
        return json.toBytes();
    }

    /** An object; or pairs, if a name is not text or, as a stream allows, comes twice. */
    private static void fields(List<Answer> all, JsonText json) {
        List<String> names = IntStream.range(0, all.size() / 2)
                .mapToObj(i -> ValueText.text(bytes(all.get(2 * i))))
                .takeWhile(Objects::nonNull)
                .distinct()
                .toList();
        if (2 * names.size() == all.size()) {
            json.beginObject();
            for (int i = 0; i < names.size(); i++) {
                string(all.get(2 * i + 1), json.name(names.get(i)));
            }
            json.endObject();
        } else {
            json.beginArray();
            for (int at = 0; at < all.size(); at += 2) {
                strings(all.subList(at, at + 2), json);
            }
            json.endArray();
        }
    }

    private static void strings(List<Answer> all, JsonText json) {
        json.beginArray();
        all.forEach(each -> string(each, json));
        json.endArray();
    }

    private static void scores(List<Answer> all, JsonText json) {
        json.beginArray();
        for (int at = 0; at < all.size(); at += 2) {
            double score = ((Answer.Real) all.get(at + 1)).value();
            String text = Numbers.format(score);
            string(all.get(at), json.beginObject().name("member"));
            json.name("score")
                    .raw(Double.isFinite(score) ? text : '"' + text + '"')
                    .endObject();
        }
        json.endArray();
    }

    private static void entries(List<Answer> all, JsonText json) {
        json.beginArray();
        for (Answer entry : all) {
            string(elements(entry).getFirst(), json.beginObject().name("id"));
            fields(elements(elements(entry).getLast()), json.name("fields"));
            json.endObject();
        }
        json.endArray();
    }

    /** Decodes without exceptions, which would be slow for many thousands of binary elements. */
    private static void string(Answer bulk, JsonText json) {
        String text = new String(bytes(bulk), UTF_8);
        if (Arrays.equals(text.getBytes(UTF_8), bytes(bulk))) {
            json.value(text);
        } else {
            json.beginObject()
                    .field("base64", Base64.getEncoder().encodeToString(bytes(bulk)))
                    .endObject();
        }
    }

    private static byte[] bytes(Answer bulk) {
        return ((Answer.Bulk) bulk).bytes();
    }

    private static List<Answer> elements(Answer answer) {
        if (answer instanceof Answer.Pairs(List<Answer> all)) {
            return all;
        }
        return answer instanceof Answer.Members(List<Answer> all) ? all : ((Answer.Array) answer).elements();
    }
}
