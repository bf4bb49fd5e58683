package dev.kvorum.core.request;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * Which old expiry a new one may replace: the options {@code NX}, {@code XX}, {@code GT} and {@code LT} of
 * {@code EXPIRE} in Redis. A value without an expiry counts as expiring later than any other.
 */
public record ExpiryRule(Present present, Order order) {

    /** Whether the value must have an expiry already. */
    public enum Present {
        ANY,
        /** As {@code EXPIRE ... NX} in Redis: the new expiry is set only if the value has no expiry yet. */
        NX,
        /** As {@code EXPIRE ... XX} in Redis: the new expiry is set only if the value already has an expiry. */
        XX
    }

    /** Whether the new expiry must be later or earlier than the old one. */
    public enum Order {
        ANY,
        /** Only a later expiry may replace the old one. */
        GT,
        /** Only an earlier expiry may replace the old one. */
        LT
    }

    /** The rule that lets any expiry replace any other. */
    public static final ExpiryRule NONE = new ExpiryRule(Present.ANY, Order.ANY);

    /**
     * Whether the new expiry may replace the old one.
     *
     * @param beforeMs the old expiry in milliseconds since 1970; 0 for never
     * @param afterMs the new expiry in milliseconds since 1970; 0 for never
     */
    public boolean allows(long beforeMs, long afterMs) {
        boolean presentHolds = switch (present) {
            case ANY -> true;
            case NX -> beforeMs == 0;
            case XX -> beforeMs != 0;
        };
        boolean orderHolds = switch (order) {
            case ANY -> true;
            case GT -> isLater(afterMs, beforeMs);
            case LT -> isLater(beforeMs, afterMs);
        };
        return presentHolds && orderHolds;
    }

    private static boolean isLater(long oneMs, long otherMs) {
        return otherMs != 0 && (oneMs == 0 || oneMs > otherMs);
    }

    void write(WireWriter out) {
        out.putEnum(present).putEnum(order);
    }

    static ExpiryRule read(WireReader in) {
        Present present = in.getEnum(Present.values());
        return new ExpiryRule(present, in.getEnum(Order.values()));
    }
}
