/**
 * Builds the status of a KVCluster from observation, plan and outcome of a pass, and events from the differences
 * between two statuses. No I/O.
 *
 * <p>Invariants: every condition is always present, refers to one generation of the spec and has a reason from the
 * fixed list. The same situation gives the same status, so nothing is written while nothing changes. May import
 * {@code act}'s outcome, {@code plan}, {@code observe}, {@code desired}, {@code node} and {@code autoscale}.
 */
@NullMarked
package dev.kvorum.operator.status;

import org.jspecify.annotations.NullMarked;
