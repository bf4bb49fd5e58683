/**
 * What the data protocols of one lane share: the stored objects and the queue of each key, the ring and its fences,
 * which nodes can be reached, and which node is the home of a shard. The packages {@code replication}, {@code handoff}
 * and {@code repair} are built on these parts and do not know each other.
 */
@NullMarked
package dev.kvorum.core.shard;

import org.jspecify.annotations.NullMarked;
