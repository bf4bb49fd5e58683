/**
 * Reconciles each KVCluster after each event, after each failure, and every two minutes. One reconciliation, called a
 * pass in the code, observes, plans, acts, and writes status and events.
 *
 * <p>{@link ClusterLoop} is the reconciliation itself and knows no framework. The other classes connect it to the Java
 * Operator SDK. May import every package of the operator.
 */
@NullMarked
package dev.kvorum.operator.reconcile;

import org.jspecify.annotations.NullMarked;
