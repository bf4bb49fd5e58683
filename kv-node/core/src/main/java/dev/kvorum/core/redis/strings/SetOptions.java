package dev.kvorum.core.redis.strings;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.resp.CommandError;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code SET}, after key and value: one of {@code EX PX EXAT PXAT KEEPTTL}, one of {@code NX XX}, and
 * {@code GET}.
 */
public record SetOptions(Expiry expiry, Condition condition, boolean answersOld) {

    public static final SetOptions PLAIN = new SetOptions(Expiry.NEVER, Condition.NONE, false);

    public static SetOptions of(Options options, long nowMs) {
        String time = null;
        int timeAt = 0;
        Condition condition = null;
        boolean answersOld = false;
        for (int at = 3; at < options.count(); at++) {
            String option = options.word(at);
            switch (option) {
                case "nx" -> condition = only(condition, new Condition.Absent());
                case "xx" -> condition = only(condition, new Condition.Present());
                case "get" -> answersOld = true;
                case "keepttl" -> time = only(time, option);
                case "ex", "px", "exat", "pxat" -> {
                    time = only(time, option);
                    timeAt = ++at;
                }
                default -> throw CommandError.syntax();
            }
        }
        Expiry expiry = time == null ? Expiry.NEVER : expiry(time, options, timeAt, nowMs);
        return new SetOptions(expiry, condition == null ? Condition.NONE : condition, answersOld);
    }

    /** The number is read last, so that a misspelt option is reported before an invalid number, as in Redis. */
    private static Expiry expiry(String option, Options options, int timeAt, long nowMs) {
        if (option.equals("keepttl")) {
            return new Expiry.Keep();
        }
        if (timeAt == options.count()) {
            throw CommandError.syntax();
        }
        return Expiries.positive(option, options, timeAt, nowMs);
    }

    /** An option may be repeated, but not combined with one that contradicts it. */
    private static <T> T only(@Nullable T before, T now) {
        if (before != null && !before.equals(now)) {
            throw CommandError.syntax();
        }
        return now;
    }
}
