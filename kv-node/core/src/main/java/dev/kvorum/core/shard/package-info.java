/**
 * The parts that the data protocols within one replication state machine share. They give access to the stored objects
 * and the ring, order the modifications of each key, track reachable nodes, and choose each shard's write coordinator.
 * The packages {@code replication}, {@code handoff}, {@code repair} and {@code removal} are built on them and do not
 * know each other.
 */
@NullMarked
package dev.kvorum.core.shard;

import org.jspecify.annotations.NullMarked;
