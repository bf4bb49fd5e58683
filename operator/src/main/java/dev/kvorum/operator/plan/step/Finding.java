package dev.kvorum.operator.plan.step;

import dev.kvorum.keys.backup.KeyNames;

/**
 * A problem or an ongoing change that is to be shown in a condition of the KVCluster's status. It takes the condition
 * off its normal value, for example Degraded from False to True. If there are several findings for one condition, the
 * first gives the reason.
 */
public record Finding(ConditionType type, Reason reason, String message) {

    /** Many messages quote a node. */
    public Finding {
        message = KeyNames.removedFrom(message);
    }
}
