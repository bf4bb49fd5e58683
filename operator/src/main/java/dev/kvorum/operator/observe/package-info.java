/**
 * Builds one immutable {@link Observed} per pass, from caches and from the nodes' last answers.
 *
 * <p>{@link NodePoller} polls the nodes in the background, so a pass (reconciliation) never waits for a node. A cache
 * can lack an object that exists. So before the operator creates an object, it asks the API server whether the object
 * exists. Nothing here decides or writes. May import {@code config}, {@code node} and {@code desired}.
 */
@NullMarked
package dev.kvorum.operator.observe;

import org.jspecify.annotations.NullMarked;
