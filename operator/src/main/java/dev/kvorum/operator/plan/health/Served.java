package dev.kvorum.operator.plan.health;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Reason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads from the KVCluster's last written status what happened earlier, such as whether all nodes have ever served. */
public final class Served {

    private Served() {}

    /**
     * Whether all nodes have served at some time. Before that, a node that does not serve is reported as starting and
     * not as down.
     */
    public static boolean before(@Nullable KVClusterStatus status) {
        return is(status, ConditionType.READY, Reason.ALL_NODES_SERVE)
                || is(status, ConditionType.READY, Reason.SPEC_WAITS)
                || is(status, ConditionType.READY, Reason.NODES_SILENT)
                || is(status, ConditionType.READY, Reason.PEERS_DISAGREE)
                || is(status, ConditionType.DEGRADED, Reason.NO_LEADER)
                || saidDown(status)
                || saidRebuilding(status)
                || is(status, ConditionType.DEGRADED, Reason.NO_DATA_TO_COPY)
                || isRolling(status);
    }

    /**
     * Whether the last status reported a node as down. The report stays until all nodes serve. Otherwise it would come
     * and go with a node that keeps failing, because such a node runs for a moment after each restart.
     */
    public static boolean saidDown(@Nullable KVClusterStatus status) {
        return is(status, ConditionType.DEGRADED, Reason.NODE_DOWN)
                || is(status, ConditionType.DEGRADED, Reason.NODE_GONE);
    }

    public static boolean saidRebuilding(@Nullable KVClusterStatus status) {
        return is(status, ConditionType.DEGRADED, Reason.REBUILDING);
    }

    public static boolean isRolling(@Nullable KVClusterStatus status) {
        return is(status, ConditionType.PROGRESSING, Reason.ROLLING);
    }

    public static boolean is(@Nullable KVClusterStatus status, ConditionType type, Reason reason) {
        return Optional.ofNullable(status).stream()
                .flatMap(last -> last.conditions().stream())
                .filter(condition -> condition.type().equals(type.word()))
                .map(Condition::reason)
                .anyMatch(reason.word()::equals);
    }
}
