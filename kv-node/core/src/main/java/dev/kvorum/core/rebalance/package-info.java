/** What the replication machine of a node does when shards move away from it. */
@NullMarked
package dev.kvorum.core.rebalance;

import org.jspecify.annotations.NullMarked;
