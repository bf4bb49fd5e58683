package dev.kvorum.crds.spec;

/**
 * The validation rule for every field {@code read} and {@code write} of a spec: how many replicas a request waits for.
 */
final class Level {

    // The CEL rule. It uses a map because the API server's cost estimate charges one step for a look-up, but the
    // longest possible string for a comparison.
    static final String RULE =
            "type(self) == int ? int(self) >= 1 && int(self) <= 7 : self in {'one': 0, 'quorum': 0, 'all': 0}";
    static final String REMEDY =
            " is ' + (type(self) == int ? digit(int(self)) : self) + '; use one, quorum, all or a number from 1 to the"
                    + " factor'";

    private Level() {}
}
