package dev.kvorum.core.ring;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A setting of Redis that each bucket has for itself. Stored by ordinal, so constants may only be appended. */
public enum RedisSetting {
    EVENTS("notify-keyspace-events", "", 0, 0),
    SPARSE_BYTES("hll-sparse-max-bytes", "3000", 0, 999_999_999),
    TRACKED_KEYS("tracking-table-max-keys", "1000000", 0, Long.MAX_VALUE),
    SLOW_US("slowlog-log-slower-than", "10000", -1, Long.MAX_VALUE),
    SLOW_ENTRIES("slowlog-max-len", "1024", 0, 1_024);

    private final String word;
    private final String standard;
    private final long least;
    private final long most;

    RedisSetting(String word, String standard, long least, long most) {
        this.word = word;
        this.standard = standard;
        this.least = least;
        this.most = most;
    }

    public static @Nullable RedisSetting named(String word) {
        return Arrays.stream(values())
                .filter(each -> each.word.equals(word))
                .findAny()
                .orElse(null);
    }

    /** Throws {@link IllegalArgumentException} if there is none of this name. */
    public static RedisSetting parse(String word) {
        RedisSetting setting = named(word);
        if (setting == null) {
            throw new IllegalArgumentException(word + " is not a setting of a bucket; use "
                    + Arrays.stream(values()).map(RedisSetting::word).collect(Collectors.joining(", ")));
        }
        return setting;
    }

    public String word() {
        return word;
    }

    public String standard() {
        return standard;
    }

    public boolean isNumber() {
        return this != EVENTS;
    }

    /** What is wrong with the value, in the words of Redis; null if nothing is. */
    public @Nullable String flawOf(String value) {
        if (!isNumber()) {
            return value.matches("[Ag$lshzxeKEtdn]{0,32}")
                    ? null
                    : "Invalid event class character. Use 'Ag$lshzxeKEtdn'.";
        }
        try {
            long number = Long.parseLong(value);
            if (value.equals(Long.toString(number))) {
                return number >= least && number <= most
                        ? null
                        : "argument must be between " + least + " and " + most + " inclusive";
            }
        } catch (NumberFormatException _) {
            // It gets the same answer as a number with a plus sign or leading zeros.
        }
        return "argument couldn't be parsed into an integer";
    }
}
