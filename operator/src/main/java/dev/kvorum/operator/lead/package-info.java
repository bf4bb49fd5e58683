/**
 * Leader election: of several operators only the holder of the Lease acts.
 *
 * <p>{@link Election} decides from the Lease that was read, without any I/O. {@link Leadership} reads and writes the
 * Lease, which this package writes itself, not through {@code act}. Modelled on the leader election of Kubernetes'
 * client-go. May import {@code act} and {@code config}.
 */
@NullMarked
package dev.kvorum.operator.lead;

import org.jspecify.annotations.NullMarked;
