/**
 * The only package that changes anything outside the operator: Kubernetes objects through {@link Api}, and nodes
 * through their admin API. The one exception is the Lease of the leader election, which {@code lead} writes.
 *
 * <p>Invariants: every write is counted and safe to repeat. Objects that do not belong to the KVCluster are never
 * overwritten. A deletion names the uid of the object. May import {@code plan}, {@code observe}, {@code desired},
 * {@code node}, {@code autoscale} and {@code config}.
 */
@NullMarked
package dev.kvorum.operator.act;

import org.jspecify.annotations.NullMarked;
