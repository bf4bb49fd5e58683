/**
 * Decides what one pass does, from the observed state and the time, without any I/O. The result is a {@code Plan}: an
 * ordered list of named steps, each done, proceeding, waiting or blocked, and the problems to report in the status.
 *
 * <p>Invariants: the same observed state gives the same plan. If everything is as desired, the plan has no action. A
 * second cluster is never created over existing data. To ensure this, the bootstrap document is stored before it is
 * sent, and only the stored one is sent, and only to empty nodes. May import {@code autoscale}, {@code desired},
 * {@code node}, {@code observe} and its own sub-packages.
 */
@NullMarked
package dev.kvorum.operator.plan;

import org.jspecify.annotations.NullMarked;
