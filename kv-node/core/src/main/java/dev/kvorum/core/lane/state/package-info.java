/**
 * The parts that the protocols of one lane share. They give access to the stored objects and the ring, order the
 * modifications of each key, track live nodes, and choose each shard's home. The packages {@code replication},
 * {@code handoff}, {@code repair}, {@code removal} and {@code rebalance} are built on them and do not know each other.
 */
@NullMarked
package dev.kvorum.core.lane.state;

import org.jspecify.annotations.NullMarked;
