/**
 * The parts that the data protocols of one lane (group of shards) share. They keep the stored objects, the queue of
 * each key and the ring, and know which nodes can be reached and which is the home (write coordinator) of a shard. The
 * packages {@code replication}, {@code handoff}, {@code repair} and {@code removal} are built on them and do not know
 * each other.
 */
@NullMarked
package dev.kvorum.core.shard;

import org.jspecify.annotations.NullMarked;
