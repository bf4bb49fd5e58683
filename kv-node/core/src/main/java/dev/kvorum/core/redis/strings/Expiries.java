package dev.kvorum.core.redis.strings;

import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.ExpiryRule.Order;
import dev.kvorum.core.request.ExpiryRule.Present;
import dev.kvorum.core.resp.CommandError;
import java.util.List;
import java.util.TreeSet;

/**
 * Parses expiry times and the conditions for setting them. A form of time is {@code ex}, {@code px}, {@code exat} or
 * {@code pxat}.
 */
public final class Expiries {

    private static final List<String> FORMS = List.of("ex", "px", "exat", "pxat");

    private Expiries() {}

    /** The option of a {@code GETEX} that has one: {@code persist} or a form of time. */
    static String ofGetex(Options options) {
        String option = options.word(2);
        if (options.count() == 3 ? option.equals("persist") : (options.count() == 4 && FORMS.contains(option))) {
            return option;
        }
        throw CommandError.syntax();
    }

    /** Like {@link #any}, but the number must be above 0. */
    static Expiry positive(String form, Options options, int at) {
        if (options.number(at) <= 0) {
            throw invalid(options);
        }
        return any(form, options, at);
    }

    /** The same for the field of a hash, which may also get 0. */
    public static Expiry notNegative(String form, Options options, int at) {
        if (options.number(at) < 0) {
            throw invalid(options);
        }
        return any(form, options, at);
    }

    /**
     * Like Redis, refuses only a time that overflows. Programs write "never" as the year 9999 or as the largest number,
     * so a time beyond {@link Expiry#MAX_MS} counts as that bound.
     */
    static Expiry any(String form, Options options, int at) {
        long number = options.number(at);
        int unitMs = form.startsWith("p") ? 1 : 1000;
        boolean absolute = form.endsWith("at");
        if (number > (Long.MAX_VALUE - (absolute ? 0 : Math.max(0, options.nowMs()))) / unitMs
                || number < Long.MIN_VALUE / unitMs) {
            throw invalid(options);
        }
        long ms = Math.clamp(number * unitMs, -Expiry.MAX_MS, Expiry.MAX_MS);
        return absolute ? new Expiry.At(ms) : new Expiry.After(ms);
    }

    /** Parses the options {@code NX}, {@code XX}, {@code GT} and {@code LT}, from word 3 to just before {@code end}. */
    public static ExpiryRule rule(Options options, int end) {
        TreeSet<String> given = new TreeSet<>();
        for (int at = 3; at < end; at++) {
            switch (options.word(at)) {
                case "nx", "xx", "gt", "lt" -> given.add(options.word(at));
                default -> throw new CommandError("ERR Unsupported option " + options.text(at));
            }
        }
        if (given.contains("nx") && given.size() > 1) {
            throw new CommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (given.contains("gt") && given.contains("lt")) {
            throw new CommandError("ERR GT and LT options at the same time are not compatible");
        }
        Present present = given.contains("nx") ? Present.NX : given.contains("xx") ? Present.XX : Present.ANY;
        Order order = given.contains("gt") ? Order.GT : given.contains("lt") ? Order.LT : Order.ANY;
        return given.isEmpty() ? ExpiryRule.NONE : new ExpiryRule(present, order);
    }

    private static CommandError invalid(Options options) {
        return new CommandError("ERR invalid expire time in '" + options.word(0) + "' command");
    }
}
