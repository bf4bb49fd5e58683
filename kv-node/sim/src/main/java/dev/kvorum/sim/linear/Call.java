package dev.kvorum.sim.linear;

import java.util.List;

/**
 * A request with all its retries. Its accesses happen in their order, at one moment between {@code begun} and {@code
 * ended}. Times have any unit, but come from one clock. A request that was not applied is no call.
 */
public record Call(long begun, long ended, List<Access> accesses) {
    public Call {
        if (ended < begun || accesses.isEmpty()) {
            throw new IllegalArgumentException("a call needs an access, and cannot end before it begins");
        }
    }

    public static Call answered(long begun, long ended, Access... accesses) {
        return new Call(begun, ended, List.of(accesses));
    }

    /** A request with an unknown outcome. It takes effect once, at any later moment when its tests hold, or never. */
    public static Call unknown(long begun, Access... accesses) {
        return new Call(begun, Long.MAX_VALUE, List.of(accesses));
    }

    boolean isAnswered() {
        return ended != Long.MAX_VALUE;
    }

    boolean onlyReads() {
        return accesses.stream().allMatch(Access::isTest);
    }

    @Override
    public String toString() {
        return accesses + " from " + begun + (isAnswered() ? " to " + ended : " on");
    }
}
