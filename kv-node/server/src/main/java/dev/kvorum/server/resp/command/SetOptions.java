package dev.kvorum.server.resp.command;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.wire.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code SET}, after key and value: one of {@code EX PX EXAT PXAT KEEPTTL}, one of {@code NX XX}, and
 * {@code GET}.
 */
record SetOptions(Expiry expiry, Condition condition, boolean answersOld) {

    private static final SetOptions PLAIN = new SetOptions(Expiry.NEVER, Condition.NONE, false);
    private static final Expiry KEEP = new Expiry.Keep();

    static SetOptions of(Arguments arguments, int from) {
        if (arguments.count() == from) {
            return PLAIN;
        }
        String time = null;
        int numberAt = 0;
        Condition condition = null;
        boolean answersOld = false;
        for (int at = from; at < arguments.count(); at++) {
            String option = arguments.word(at);
            switch (option) {
                case "nx" -> condition = only(condition, new Condition.Absent());
                case "xx" -> condition = only(condition, new Condition.Present());
                case "get" -> answersOld = true;
                case "keepttl" -> time = only(time, option);
                case "ex", "px", "exat", "pxat" -> {
                    time = only(time, option);
                    numberAt = ++at;
                }
                default -> throw unknown(arguments.shown(at));
            }
        }
        Expiry expiry = time == null ? Expiry.NEVER : expiry(time, arguments, numberAt);
        return new SetOptions(expiry, condition == null ? Condition.NONE : condition, answersOld);
    }

    /**
     * Parses the expiry option of {@code SET} and its number. This happens after all other options are read, so that a
     * misspelt option is reported before an invalid number, as in Redis.
     */
    private static Expiry expiry(String option, Arguments arguments, int numberAt) {
        if (option.equals("keepttl")) {
            return KEEP;
        }
        if (numberAt == arguments.count()) {
            throw Refusal.syntax("a number is missing after " + arguments.shown(numberAt - 1));
        }
        return Expiries.named(option, arguments.number(numberAt), "set");
    }

    private static Refusal unknown(String option) {
        return Refusal.syntax("option " + option + " is unknown; use EX, PX, EXAT, PXAT, KEEPTTL, NX, XX or GET");
    }

    /** An option may be repeated, but not combined with one that contradicts it. */
    private static <T> T only(@Nullable T before, T now) {
        if (before != null && !before.equals(now)) {
            throw Refusal.syntax("only one of EX, PX, EXAT, PXAT and KEEPTTL, and only one of NX and XX, may be given");
        }
        return now;
    }
}
