/**
 * Collects the state of a KVCluster into one immutable {@link Observed} per pass, from caches and from the nodes' last
 * answers.
 *
 * <p>{@link NodePoller} polls the nodes in the background, so a pass waits for nodes only to ask what moving shards
 * would cost. A cache can lack an object that exists. So before the operator creates an object, it asks the API server
 * whether the object exists. Nothing here plans or writes. May import {@code autoscale}, {@code config}, {@code node},
 * {@code history} and {@code desired}.
 */
@NullMarked
package dev.kvorum.operator.observe;

import org.jspecify.annotations.NullMarked;
