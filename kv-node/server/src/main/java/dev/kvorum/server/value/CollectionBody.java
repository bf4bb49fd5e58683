package dev.kvorum.server.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.Scores;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.version.Kind;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.web.Refused;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads a collection from the JSON that {@link CollectionText} writes. Of equal names or members, the last counts. */
public final class CollectionBody {

    private static final byte[] NOTHING = {};

    private CollectionBody() {}

    /** The write that stores the collection as one value. In a leader bucket, its next change pages it if need be. */
    public static Operation.Put put(String kindWord, byte[] body, Expiry expiry, Condition condition) {
        BiFunction<Kind, List<Tree.Entry>, Operation.Put> put = (kind, entries) -> {
            if (entries.isEmpty()) {
                throw Refused.badRequest("a collection cannot be empty; DELETE the key instead");
            }
            return new Operation.Put(kind, "", PagedTree.valueOf(entries), expiry, condition);
        };
        try {
            return switch (kindWord) {
                case "hash" -> put.apply(Kind.MAP, hash(JsonDocument.tree(body)));
                case "list" -> put.apply(Kind.LIST, list(JsonDocument.tree(body)));
                case "set" -> put.apply(Kind.SET, set(JsonDocument.tree(body)));
                case "zset" -> put.apply(Kind.SORTED_SET, sortedSet(body));
                default -> throw Refused.badRequest("header Kvorum-Kind must be hash, list, set or zset");
            };
        } catch (InvalidJson invalid) {
            throw Refused.badRequest(invalid.detail());
        }
    }

    private static List<Tree.Entry> hash(@Nullable Object json) {
        Map<byte[], byte[]> fields = new TreeMap<>(Arrays::compareUnsigned);
        if (json instanceof Map<?, ?> object) {
            object.forEach((name, value) -> fields.put(Elements.name(bytes(name)), bytes(value)));
            return entries(fields);
        }
        String rule = "a hash is an object, or an array of pairs";
        for (Object each : array(json, rule)) {
            if (!(each instanceof List<?> pair) || pair.size() != 2) {
                throw Refused.badRequest(rule);
            }
            fields.put(Elements.name(bytes(pair.getFirst())), bytes(pair.getLast()));
        }
        return entries(fields);
    }

    private static List<Tree.Entry> list(@Nullable Object json) {
        return array(json, "a list is an array").stream()
                .map(each -> new Tree.Entry(NOTHING, bytes(each)))
                .toList();
    }

    private static List<Tree.Entry> set(@Nullable Object json) {
        Map<byte[], byte[]> members = new TreeMap<>(Arrays::compareUnsigned);
        array(json, "a set is an array").forEach(each -> members.put(Elements.name(bytes(each)), NOTHING));
        return entries(members);
    }

    /** Reads each score from its text, because one without a fraction may still be too large for a {@code long}. */
    private static List<Tree.Entry> sortedSet(byte[] body) {
        String rule = "a sorted set is an array of objects with the fields member and score";
        byte[] json = JsonDocument.strictUtf8(body);
        JsonDocument.check(json);
        if (!new String(json, UTF_8).stripLeading().startsWith("[")) {
            throw Refused.badRequest(rule);
        }
        Map<byte[], Double> scores = new TreeMap<>(Arrays::compareUnsigned);
        for (byte[] each : JsonDocument.elements(json, "members", body.length)) {
            Map<String, byte[]> fields = each[0] == '{' ? JsonDocument.slices(each) : Map.of();
            byte[] member = fields.get("member");
            byte[] score = fields.get("score");
            if (member == null || score == null || fields.size() != 2) {
                throw Refused.badRequest(rule);
            }
            scores.put(bytes(JsonDocument.tree(member)), score(score));
        }
        return Scores.entriesOf(scores);
    }

    private static double score(byte[] json) {
        String quoted = JsonDocument.text(json);
        try {
            return Numbers.real(quoted == null ? json : quoted.getBytes(UTF_8), Numbers.NO_FLOAT);
        } catch (CommandError _) {
            throw Refused.badRequest("a score is a number, \"inf\" or \"-inf\"");
        }
    }

    private static List<?> array(@Nullable Object json, String rule) {
        if (json instanceof List<?> array) {
            return array;
        }
        throw Refused.badRequest(rule);
    }

    private static byte[] bytes(@Nullable Object json) {
        if (json instanceof String text) {
            return text.getBytes(UTF_8);
        }
        if (json instanceof Map<?, ?> object && object.size() == 1 && object.get("base64") instanceof String text) {
            try {
                return Base64.getDecoder().decode(text);
            } catch (IllegalArgumentException _) {
                throw Refused.badRequest("field base64 of an element is not in Base64");
            }
        }
        throw Refused.badRequest("an element is a string, or an object with the one field base64");
    }

    private static List<Tree.Entry> entries(Map<byte[], byte[]> sorted) {
        return sorted.entrySet().stream()
                .map(each -> new Tree.Entry(each.getKey(), each.getValue()))
                .toList();
    }
}
