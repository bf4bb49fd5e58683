/** Cleans up after a rebalance: deletes a node's copy of the shards that have moved away from it. */
@NullMarked
package dev.kvorum.core.rebalance;

import org.jspecify.annotations.NullMarked;
