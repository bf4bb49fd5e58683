package dev.kvorum.core.node;

import dev.kvorum.core.overload.GateFlaw;
import java.util.EnumSet;

/** Bugs planted on purpose, so that the simulator can prove that it would find them. Never set in a node. */
public enum LoopFlaw {
    /** A request is carried out by the loop at which it arrived, even if another loop serves its shard. */
    REQUEST_STAYS_WHERE_IT_CAME,
    /** See {@link GateFlaw#BYTES_UNBOUNDED}. */
    BYTES_UNBOUNDED,
    /** See {@link GateFlaw#ANSWERED_CLIENT_COUNTS}. */
    ANSWERED_CLIENT_COUNTS,
    /** See {@link GateFlaw#SHEDDING_NEVER_ENDS}. */
    SHEDDING_NEVER_ENDS;

    /** What this bug plants into the gate of the loop. */
    public EnumSet<GateFlaw> ofGate() {
        return switch (this) {
            case REQUEST_STAYS_WHERE_IT_CAME -> EnumSet.noneOf(GateFlaw.class);
            case BYTES_UNBOUNDED -> EnumSet.of(GateFlaw.BYTES_UNBOUNDED);
            case ANSWERED_CLIENT_COUNTS -> EnumSet.of(GateFlaw.ANSWERED_CLIENT_COUNTS);
            case SHEDDING_NEVER_ENDS -> EnumSet.of(GateFlaw.SHEDDING_NEVER_ENDS);
        };
    }
}
