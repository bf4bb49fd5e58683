package dev.kvorum.core.authority.state;

/**
 * Identifies the one operator that may change the cluster now. Commands that carry the number of an earlier session are
 * refused, so a replaced operator can do no harm.
 *
 * @param number higher than that of each earlier session; 0 when there was none
 * @param operator the name that the operator gave itself
 */
public record OperatorSession(long number, String operator) {

    static final OperatorSession NONE = new OperatorSession(0, "");
}
