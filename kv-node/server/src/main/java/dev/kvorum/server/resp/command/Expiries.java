package dev.kvorum.server.resp.command;

import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.ExpiryRule.Order;
import dev.kvorum.core.request.ExpiryRule.Present;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.wire.Refusal;

/** Parses expiry times and the conditions for setting them. */
final class Expiries {

    private Expiries() {}

    /** Whether the word is an option that {@link #named} can parse. */
    static boolean isOption(String word) {
        return word.equals("ex") || word.equals("px") || word.equals("exat") || word.equals("pxat");
    }

    /** Parses the option {@code ex}, {@code px}, {@code exat} or {@code pxat}. */
    static Expiry named(String option, long number, String command) {
        return switch (option) {
            case "ex" -> afterSeconds(number, command);
            case "px" -> afterMs(number, command);
            case "exat" -> at(positive(number, command), 1_000, command);
            case "pxat" -> at(positive(number, command), 1, command);
            default -> throw Refusal.syntax("option " + option + " is unknown; use EX, PX, EXAT, PXAT or PERSIST");
        };
    }

    static Expiry afterSeconds(long seconds, String command) {
        return after(positive(seconds, command), 1_000, command);
    }

    static Expiry afterMs(long ms, String command) {
        return after(positive(ms, command), 1, command);
    }

    /** An expiry so many units from now. The number may be negative. */
    static Expiry after(long number, int unitMs, String command) {
        return new Expiry.After(boundedMs(number, unitMs, System.currentTimeMillis(), command));
    }

    /** An expiry so many units after 1970, which may lie in the past. */
    static Expiry at(long number, int unitMs, String command) {
        return new Expiry.At(boundedMs(number, unitMs, 0, command));
    }

    private static long positive(long number, String command) {
        if (number <= 0) {
            throw invalid(command);
        }
        return number;
    }

    /**
     * Like Redis, refuses only a time that overflows when it is added to {@code fromMs}. Programs write "never" as the
     * year 9999 or as the largest number, so a time beyond {@link Expiry#MOST_MS} counts as that bound.
     */
    private static long boundedMs(long number, int unitMs, long fromMs, String command) {
        if (number > (Long.MAX_VALUE - Math.max(0, fromMs)) / unitMs || number < Long.MIN_VALUE / unitMs) {
            throw invalid(command);
        }
        return Math.clamp(number * unitMs, -Expiry.MOST_MS, Expiry.MOST_MS);
    }

    private static Refusal invalid(String command) {
        return new Refusal("ERR invalid expire time in '" + command + "' command");
    }

    /**
     * Parses the options {@code NX}, {@code XX}, {@code GT} and {@code LT} of an {@code EXPIRE} command, beginning with
     * argument {@code from}.
     */
    static ExpiryRule rule(Arguments arguments, int from) {
        Present present = Present.ANY;
        Order order = Order.ANY;
        for (int at = from; at < arguments.count(); at++) {
            switch (arguments.word(at)) {
                case "nx" -> present = only(present, Present.NX);
                case "xx" -> present = only(present, Present.XX);
                case "gt" -> order = only(order, Order.GT);
                case "lt" -> order = only(order, Order.LT);
                default -> throw new Refusal("ERR Unsupported option " + arguments.text(at));
            }
        }
        if (present == Present.NX && order != Order.ANY) {
            throw incompatible();
        }
        return present == Present.ANY && order == Order.ANY ? ExpiryRule.NONE : new ExpiryRule(present, order);
    }

    private static Present only(Present before, Present now) {
        if (before != Present.ANY && before != now) {
            throw incompatible();
        }
        return now;
    }

    private static Order only(Order before, Order now) {
        if (before != Order.ANY && before != now) {
            throw new Refusal("ERR GT and LT options at the same time are not compatible");
        }
        return now;
    }

    private static Refusal incompatible() {
        return new Refusal("ERR NX and XX, GT or LT options at the same time are not compatible");
    }
}
