package dev.kvorum.server.resp.scan;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.redis.strings.GenericCommands;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What follows the cursor in a {@code SCAN}. */
public record ScanOptions(
        int count, @Nullable Glob pattern, @Nullable String type) {

    private static final int COUNT_BY_DEFAULT = 10;
    private static final int MAX_COUNT = 100_000;
    private static final int LISTED_LEAST = 100;
    private static final Set<String> TYPES = new TreeSet<>(List.of("string", "list", "hash", "set", "zset", "stream"));

    public static ScanOptions of(Arguments arguments) {
        int count = COUNT_BY_DEFAULT;
        Glob pattern = null;
        String type = null;
        for (int at = 2; at < arguments.count(); at += 2) {
            if (at + 1 == arguments.count()) {
                throw Refusal.syntax("nothing follows " + arguments.shown(at));
            }
            switch (arguments.word(at)) {
                case "count" -> count = count(arguments.number(at + 1));
                case "match" -> pattern = new Glob(arguments.bytes(at + 1), Key.MAX_BYTES);
                case "type" -> type = type(arguments.word(at + 1));
                default ->
                    throw Refusal.syntax("option " + arguments.shown(at) + " is unknown; use MATCH, COUNT or TYPE");
            }
        }
        return new ScanOptions(count, pattern, type);
    }

    private static int count(long wanted) {
        if (wanted < 1) {
            throw Refusal.syntax("COUNT is " + wanted + "; use 1 or more");
        }
        return (int) Math.min(wanted, MAX_COUNT);
    }

    private static String type(String word) {
        if (!TYPES.contains(word)) {
            throw new Refusal("ERR unknown type name '" + word + "'; use one of " + String.join(", ", TYPES));
        }
        return word;
    }

    /** How many keys one page looks at. Each page asks other nodes, so very small ones are not worth their cost. */
    public int listed() {
        return pattern == null ? Math.clamp(count, LISTED_LEAST, ScanMessage.MAX_KEYS) : ScanMessage.MAX_KEYS;
    }

    public boolean wantsKey(byte[] key) {
        return pattern == null || pattern.matches(key);
    }

    public boolean wantsValue(Sibling newest) {
        return type == null || GenericCommands.typeOf(newest.kind()).equals(type);
    }
}
