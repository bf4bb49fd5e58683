/**
 * The objects with which Prometheus finds the nodes of a cluster. The invariants of {@code desired} hold here too.
 */
@NullMarked
package dev.kvorum.operator.desired.monitor;

import org.jspecify.annotations.NullMarked;
