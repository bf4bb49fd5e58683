package dev.kvorum.operator.plan.keys;

import java.time.Duration;

/**
 * The times of the doors' certificate.
 *
 * @param certificate how long one that the operator signs is valid; it is renewed after a third of that
 * @param caOverlap how long a new CA is published before it signs
 */
public record Lifetimes(Duration certificate, Duration caOverlap) {

    public static final Lifetimes DEFAULT = new Lifetimes(Duration.ofDays(365), Duration.ofDays(30));

    public Lifetimes {
        require("KVORUM_OPERATOR_CERTIFICATE_LIFE", certificate, Duration.ofSeconds(6));
        require("KVORUM_OPERATOR_CA_OVERLAP", caOverlap, Duration.ZERO);
    }

    /** A CA has more than six years left at any time, which covers an overlap and a certificate of three years each. */
    private static void require(String name, Duration value, Duration least) {
        if (value.compareTo(least) < 0 || value.toDays() > 1095) {
            throw new IllegalArgumentException(name + " is " + value + "; use from " + least + " to P1095D");
        }
    }
}
