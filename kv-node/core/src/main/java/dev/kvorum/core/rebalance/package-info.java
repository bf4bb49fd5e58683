/**
 * Deletes a node's copy of the shards that have moved away from it, or that a recovery by force does not assign to it.
 */
@NullMarked
package dev.kvorum.core.rebalance;

import org.jspecify.annotations.NullMarked;
