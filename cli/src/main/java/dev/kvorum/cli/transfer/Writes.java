package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.cli.format.Kind;
import dev.kvorum.cli.format.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The commands that store a pair. */
final class Writes {

    private static final int STEP_BYTES = 65_536;
    private static final int STEP_ELEMENTS = 1_000;

    /** In release 0.2.0 a command may change 1 MiB of pages, and each new member may lie on other pages. */
    static final int STEP_SCATTERED_ELEMENTS = 50;

    private Writes() {}

    /** Whether the pair takes more than one step. */
    static boolean isLarge(Pair pair) {
        return stepEnd(pair, 0, STEP_ELEMENTS, STEP_BYTES) < pair.parts().size();
    }

    /**
     * The steps, to be run one after the other. The first replaces the key's value, and is the only one unless the pair
     * is a large collection. Each is atomic, includes the expiry, and can be repeated.
     */
    static List<List<Words>> steps(Pair pair) {
        return pair.kind() == Kind.STRING ? List.of(string(pair)) : collection(pair);
    }

    private static List<Words> string(Pair pair) {
        byte[] value = pair.parts().getFirst();
        if (pair.contentType().equals(Pair.OCTETS)) {
            Words set = Words.of("SET", pair.key(), value);
            return List.of(pair.expiresAtMs() == Pair.NEVER ? set : set.and(List.of("PXAT", pair.expiresAtMs())));
        }
        Words put =
                Words.of("KV.PUT", pair.key(), value, "TYPE", pair.contentType().getBytes(ISO_8859_1));
        return transaction(pair, List.of(put), Words.of("EXEC"));
    }

    private static List<List<Words>> collection(Pair pair) {
        List<List<Words>> steps = new ArrayList<>();
        int from = 0;
        while (from < pair.parts().size()) {
            int elements = from == 0 || pair.kind() == Kind.LIST ? STEP_ELEMENTS : STEP_SCATTERED_ELEMENTS;
            int to = stepEnd(pair, from, elements, STEP_BYTES);
            Words add = add(pair, pair.key(), from, to);
            boolean appends = from > 0 && pair.kind() == Kind.LIST;
            steps.add(transaction(
                    pair,
                    from == 0 ? List.of(Words.of("DEL", pair.key()), add) : List.of(add),
                    appends ? Words.of("KV.ONCE", UUID.randomUUID(), "EXEC") : Words.of("EXEC")));
            from = to;
        }
        return steps;
    }

    /** The command that adds these parts of a collection to a key. */
    static Words add(Pair pair, byte[] key, int from, int to) {
        String command = switch (pair.kind()) {
            case STRING -> throw new IllegalArgumentException("a string has no elements");
            case LIST -> "RPUSH";
            case SET -> "SADD";
            case HASH -> "HSET";
            case ZSET -> "ZADD";
        };
        return Words.of(command, key).and(pair.parts().subList(from, to));
    }

    /** The index behind a step's last part. The step ends with the element that reaches one of the two limits. */
    static int stepEnd(Pair pair, int from, int elements, int stepBytes) {
        int width = pair.kind().partsPerElement();
        int most = Math.min(pair.parts().size(), from + elements * width);
        int to = from;
        for (int bytes = 0; to < most && (bytes < stepBytes || to % width != 0); to++) {
            bytes += pair.parts().get(to).length;
        }
        return to;
    }

    private static List<Words> transaction(Pair pair, List<Words> changes, Words exec) {
        List<Words> commands = new ArrayList<>(changes);
        commands.addFirst(Words.of("MULTI"));
        if (pair.expiresAtMs() != Pair.NEVER) {
            commands.add(Words.of("PEXPIREAT", pair.key(), pair.expiresAtMs()));
        }
        commands.add(exec);
        return commands;
    }
}
