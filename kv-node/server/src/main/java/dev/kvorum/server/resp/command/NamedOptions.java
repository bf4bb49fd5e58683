package dev.kvorum.server.resp.command;

import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.value.RequestLevels;
import dev.kvorum.server.web.Refused;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The options of a {@code KV.*} command. The caller takes those that it knows, and {@link #end} refuses the rest. */
final class NamedOptions {

    private static final List<String> LEVELS = List.of("r", "w", "durability", "zones");
    private static final int MAX_WORDS = 32;

    private final Arguments arguments;

    /** Where the name of each option stands. */
    private final Map<String, Integer> left = new LinkedHashMap<>();

    NamedOptions(Arguments arguments, int from) {
        this.arguments = arguments;
        if (arguments.count() > MAX_WORDS) {
            throw Refused.badRequest("too many options");
        }
        int at = from;
        while (at < arguments.count()) {
            String name = arguments.word(at);
            if (left.put(name, at) != null) {
                throw Refused.badRequest("option " + arguments.shown(at) + " is given twice");
            }
            at += name.equals("nx") || name.equals("xx") ? 1 : 2;
        }
    }

    boolean flag(String name) {
        return left.remove(name) != null;
    }

    byte @Nullable [] bytes(String name) {
        Integer at = left.remove(name);
        if (at != null && at + 1 == arguments.count()) {
            throw Refused.badRequest("a value is missing after " + arguments.shown(at));
        }
        return at == null ? null : arguments.bytes(at + 1);
    }

    /** The value with one character for each byte, as that of an HTTP header. */
    @Nullable
    String text(String name) {
        byte[] bytes = bytes(name);
        return bytes != null ? new String(bytes, StandardCharsets.ISO_8859_1) : null;
    }

    /** A time from 1 to {@code mostMs}; 0 if the option is absent. */
    long millis(String name, long mostMs) {
        String text = text(name);
        if (text == null) {
            return 0;
        }
        try {
            long ms = Long.parseLong(text);
            if (ms >= 1 && ms <= mostMs) {
                return ms;
            }
        } catch (NumberFormatException noNumber) {
            // It gets the same error below as a number out of range.
        }
        throw Refused.badRequest(name.toUpperCase(Locale.ROOT) + " must be 1 to " + mostMs + " milliseconds");
    }

    RequestLevels levels(RequestLevels before, int factor) {
        RequestLevels chosen = before;
        for (String name : LEVELS) {
            String text = text(name);
            if (text != null) {
                chosen = chosen.with(name, text.toLowerCase(Locale.ROOT), factor);
            }
        }
        int timeoutMs = (int) millis("timeout", RequestLevels.MAX_TIMEOUT_MS);
        return timeoutMs == 0 ? chosen : chosen.withTimeoutMs(timeoutMs);
    }

    /** Refuses an option that was not taken. The error lists {@code others} before the levels. */
    void end(String others) {
        if (!left.isEmpty()) {
            throw Refused.badRequest(
                    "option " + arguments.shown(left.values().iterator().next()) + " is unknown; use " + others
                            + "R, W, DURABILITY, ZONES or TIMEOUT");
        }
    }
}
