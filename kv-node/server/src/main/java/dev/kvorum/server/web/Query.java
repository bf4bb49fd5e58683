package dev.kvorum.server.web;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Strict access to the query parameters of a request. The caller takes each parameter that it knows by name; {@link
 * #end} then rejects any remaining one as unknown.
 */
public final class Query {

    private static final Query NONE = new Query(Map.of());

    private final Map<String, byte[]> left;

    private Query(Map<String, byte[]> parameters) {
        this.left = parameters;
    }

    /** Parses a query string, the part of a URI after the question mark. {@code text} is null if the URI has none. */
    public static Query of(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        Map<String, byte[]> parameters = new LinkedHashMap<>();
        for (String pair : text.split("&", -1)) {
            int equals = pair.indexOf('=');
            String rawName = equals < 0 ? pair : pair.substring(0, equals);
            String name = new String(Percent.parameter(rawName, "the query"), StandardCharsets.UTF_8);
            byte[] value =
                    equals < 0 ? new byte[0] : Percent.parameter(pair.substring(equals + 1), "parameter " + name);
            if (parameters.put(name, value) != null) {
                throw Refused.badRequest("parameter " + name + " is given twice");
            }
        }
        return new Query(parameters);
    }

    public byte @Nullable [] bytes(String name) {
        return left.isEmpty() ? null : left.remove(name);
    }

    public @Nullable String text(String name) {
        byte[] value = bytes(name);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /**
     * Rejects the request if it has an unknown parameter, that is, one that the caller has not read.
     *
     * @param known the advice for the error message, such as {@code use r or w}
     */
    public void end(String known) {
        if (!left.isEmpty()) {
            throw Refused.badRequest("parameter " + left.keySet().iterator().next() + " is unknown; " + known);
        }
    }

    /** Refuses the request if it has any parameter; for paths that take none. */
    public void end() {
        end("this request takes no parameters");
    }
}
