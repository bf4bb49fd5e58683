package dev.kvorum.operator.observe;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.Policy;
import java.util.List;

/**
 * What the autoscaler must know about a cluster besides its load.
 *
 * @param replicas the cluster's number of nodes; during a resize, its target number
 * @param needed the pods that hold shards or are to get some; one that does not report its load counts as silent
 * @param postponed how many of {@code replicas} get no shards until a node of their zone is back
 * @param down the needed pods whose node does not serve, or is not heard by the authority's leader
 */
public record Situation(
        Policy policy, int replicas, Activity activity, List<String> needed, int postponed, List<String> down) {

    /** Whether autoscaling is off, so that the load is sampled only for its history. */
    boolean isOff() {
        return policy.spec().mode() == Autoscaling.Mode.OFF;
    }

    public Situation whileVolumesGrow() {
        return new Situation(policy.whileVolumesGrow(), replicas, activity, needed, postponed, down);
    }
}
