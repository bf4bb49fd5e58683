package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code SET}. Its options follow key and value: one of {@code EX PX EXAT PXAT KEEPTTL}, one of {@code NX XX},
 * and {@code GET}.
 */
final class SetOptions {

    private static final Translation PLAIN = new Translation(null, 1, KeyShape.OK_IF_MET, null);

    private SetOptions() {}

    static Translation translate(Options options) {
        if (options.count() == 3) {
            return PLAIN;
        }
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
        Expiry expiry = time == null ? Expiry.NEVER : expiry(time, options, timeAt);
        Operation.Write put = Translation.put(options.bytes(2), expiry, condition == null ? Condition.NONE : condition);
        return answersOld
                ? new Translation(new Operation.WithPrevious(put), 1, StoredString.VALUE, null)
                : new Translation(put, 1, KeyShape.OK_IF_MET, null);
    }

    /** The number is read last, so that a misspelt option is reported before an invalid number, as in Redis. */
    private static Expiry expiry(String option, Options options, int timeAt) {
        if (option.equals("keepttl")) {
            return new Expiry.Keep();
        }
        if (timeAt == options.count()) {
            throw CommandError.syntax();
        }
        return Expiries.positive(option, options, timeAt);
    }

    /** An option may be repeated, but not combined with one that contradicts it. */
    private static <T> T only(@Nullable T before, T now) {
        if (before != null && !before.equals(now)) {
            throw CommandError.syntax();
        }
        return now;
    }
}
