package dev.kvorum.crds.spec;

/**
 * The validation rule for every field {@code read} and {@code write} of a spec: how many replicas a request waits for.
 */
final class Level {

    // The CEL rule: a number from 1 to 7, or one of three words. The words are keys of a map to keep the rule within
    // the API server's cost limit. Its estimate charges one step for a look-up, but the longest possible string for
    // each comparison.
    static final String RULE =
            "type(self) == int ? int(self) >= 1 && int(self) <= 7 : self in {'one': 0, 'quorum': 0, 'all': 0}";
    static final String REMEDY =
            " is ' + (type(self) == int ? digit(int(self)) : '\"' + self + '\"') + '; use one, quorum, all or, without"
                    + " quotes, a number from 1 to the factor'";

    private Level() {}
}
