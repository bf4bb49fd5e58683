package dev.kvorum.operator.observe;

import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.Policy;
import java.util.List;

/**
 * What the autoscaler must know of a cluster beside its load.
 *
 * @param replicas the size that the cluster has, or is on its way to
 * @param needed the pods without whose answer a sample is incomplete
 */
public record Situation(Policy policy, int replicas, Activity activity, List<String> needed) {}
