package dev.kvorum.benchmarks.load;

import java.util.Locale;
import java.util.stream.Stream;

/** Which requests the load consists of. */
public enum Operation {
    PUT(Target.STRINGS),
    GET(Target.STRINGS),
    /** Half writes and half reads, drawn at random. */
    MIXED(Target.STRINGS),
    /** Reads, half of them of one key. */
    HOT(Target.STRINGS),
    HSET(Target.HASH),
    HGET(Target.HASH),
    /** Gives a member a new, random score. */
    ZADD(Target.ZSET),
    /** Reads ten members from a random rank. */
    ZRANGE(Target.ZSET),
    RPUSH(Target.LIST),
    /** The Lua script of a rate limiter. */
    SCRIPT(Target.COUNTERS),
    /** A Lua script that decrements one counter and increments another. */
    TRANSFER(Target.COUNTERS),
    /** A transfer to one counter that all requests have in common. */
    COMMON(Target.COUNTERS),
    /** A transfer to one of five common counters, whose name the script builds instead of declaring it. */
    UNDECLARED(Target.COUNTERS);

    /** The data on which an operation works. */
    public enum Target {
        STRINGS,
        /** The scripts create them, so they need no filling. */
        COUNTERS,
        HASH,
        ZSET,
        LIST;

        /** Whether this is one key, whose elements the requests draw. */
        public boolean isCollection() {
            return this != STRINGS && this != COUNTERS;
        }
    }

    private final Target target;

    Operation(Target target) {
        this.target = target;
    }

    public static Operation parse(String word) {
        return Stream.of(values())
                .filter(operation -> operation.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--ops takes "
                        + String.join(
                                ", ", Stream.of(values()).map(Operation::word).toList()) + ", not \"" + word + '"'));
    }

    public Target target() {
        return target;
    }

    public boolean isTransfer() {
        return this == TRANSFER || this == COMMON || this == UNDECLARED;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
