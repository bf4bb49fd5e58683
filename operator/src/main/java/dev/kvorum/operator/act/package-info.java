/**
 * Carries out the plan for a KVCluster: it changes Kubernetes objects through {@link Api}, and nodes through their
 * admin API. Three other packages write too: {@code lead} the Lease, {@code users} through {@code UserActor}, and
 * {@code backups} through {@code JobActor}.
 *
 * <p>Invariants: every write is counted and safe to repeat. Objects that do not belong to the KVCluster are never
 * overwritten. A deletion names the uid of the object. May import {@code plan}, {@code observe}, {@code desired},
 * {@code node}, {@code autoscale} and {@code config}.
 */
@NullMarked
package dev.kvorum.operator.act;

import org.jspecify.annotations.NullMarked;
