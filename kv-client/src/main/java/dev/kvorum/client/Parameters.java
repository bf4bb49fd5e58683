package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.client.wire.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The options of a request, and their spelling at both doors. Immutable. */
record Parameters(Map<Option, String> options) {

    static final Parameters NONE = new Parameters(Map.of());

    /** A loose upper bound for counts of replicas or zones. The node checks them against the real cluster. */
    private static final int MAX_REPLICAS = 99;

    private static final Pattern ONE_TAG = Pattern.compile("\\*|\"[^\",]*\"");

    /** Each has the name that the {@code KV.*} commands use. */
    enum Option {
        R,
        W,
        ZONES,
        DURABILITY,
        CONTEXT,
        TTL,
        TYPE,
        IFMATCH,
        NX
    }

    Parameters with(Option option, String value) {
        Map<Option, String> after = new EnumMap<>(Option.class);
        after.putAll(options);
        after.put(option, value);
        return new Parameters(after);
    }

    Parameters withCount(Option option, int count) {
        return with(option, Integer.toString(Checks.range(lowerCase(option), count, MAX_REPLICAS)));
    }

    /** Nodes take no idempotency key beside a list of ETags. */
    boolean hasOneCondition() {
        String tags = options.get(Option.IFMATCH);
        return tags == null ? has(Option.NX) : !has(Option.NX) && !tags.contains(",");
    }

    /** Only HTTP knows lists of ETags, weak ones, and what to make of options that do not go together. */
    boolean fitsResp(HttpMethod method) {
        String tags = options.get(Option.IFMATCH);
        boolean isSimple =
                tags == null || (!has(Option.NX) && ONE_TAG.matcher(tags).matches());
        return isSimple && (method.equals(HttpMethod.PUT) || !(has(Option.TTL) || has(Option.NX)));
    }

    Request.Resp overResp(HttpMethod method, Key key, byte[] value) {
        List<byte[]> words = new ArrayList<>();
        words.add((method.equals(HttpMethod.DELETE) ? "KV.DEL" : "KV." + method.name()).getBytes(ISO_8859_1));
        words.add(key.shared());
        if (method.equals(HttpMethod.PUT)) {
            words.add(value);
        }
        options.forEach((option, argument) -> {
            words.add(option.name().getBytes(ISO_8859_1));
            if (option != Option.NX) {
                words.add(argument.getBytes(ISO_8859_1));
            }
        });
        Request.Purpose purpose = method.equals(HttpMethod.GET) ? Request.Purpose.READ : Request.Purpose.WRITE;
        return new Request.Resp(purpose, words.toArray(byte[][]::new));
    }

    Request overHttp(HttpMethod method, String path, byte[] body) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        Map<String, String> headers = new TreeMap<>();
        options.forEach((option, value) -> {
            switch (option) {
                case R, W, ZONES, DURABILITY -> query.add(lowerCase(option) + '=' + value);
                case CONTEXT -> headers.put("kvorum-context", value);
                case TTL -> headers.put("kvorum-ttl", value + "ms");
                case TYPE -> headers.put("content-type", value);
                case IFMATCH -> headers.put("if-match", value);
                case NX -> headers.put("if-none-match", value);
            }
        });
        return new Request.Http(method, path + query, headers, body);
    }

    /** Adds the options to one operation of a batch. */
    JsonObject addTo(JsonObject operation) {
        options.forEach((option, value) -> {
            switch (option) {
                case TTL -> operation.put("ttl", value + "ms");
                case TYPE -> operation.put("contentType", value);
                case IFMATCH -> operation.put("ifMatch", value);
                case NX -> operation.put("ifAbsent", true);
                case R, W, ZONES, DURABILITY, CONTEXT ->
                    throw new IllegalArgumentException(
                            "a step of a transaction takes a condition and a ttl, but no " + lowerCase(option));
            }
        });
        return operation;
    }

    private boolean has(Option option) {
        return options.containsKey(option);
    }

    private static String lowerCase(Option option) {
        return option.name().toLowerCase(Locale.ROOT);
    }
}
