/**
 * Reconciles each KVCluster after each event, after each failure, and every 30 seconds. Each such pass observes,
 * plans, acts, and writes status and events.
 *
 * <p>{@link ClusterLoop} is the pass itself and knows no framework. The other classes connect it to the Java Operator
 * SDK. May import every package of the operator.
 */
@NullMarked
package dev.kvorum.operator.reconcile;

import org.jspecify.annotations.NullMarked;
