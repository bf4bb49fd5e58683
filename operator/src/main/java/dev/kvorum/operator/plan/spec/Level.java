package dev.kvorum.operator.plan.spec;

import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.OptionalInt;

/** Translates a read or write consistency level, such as {@code quorum} or {@code all}, into a number of replicas. */
public final class Level {

    private Level() {}

    /**
     * The number of replicas that a request with this level waits for; empty for a word that only newer nodes know.
     *
     * @param level a word such as {@code quorum}, or a number as integer or string
     * @param factor replicas of each shard
     */
    public static OptionalInt replicas(Object level, int factor) {
        return switch (String.valueOf(level)) {
            case "one" -> OptionalInt.of(1);
            case "quorum" -> OptionalInt.of(factor / 2 + 1);
            case "all" -> OptionalInt.of(factor);
            case String digits when digits.matches("[0-9]{1,3}") -> OptionalInt.of(Integer.parseInt(digits));
            case String _ -> OptionalInt.empty();
        };
    }

    /** A read or write quorum of the spec as the JSON value for the nodes: a word such as {@code all}, or a number. */
    static Object inDocument(IntOrString level) {
        return level.getValue();
    }
}
