/**
 * Which nodes hold which data: nodes, slots, shards, the ring, and the function that places shards on nodes.
 *
 * <p>Slots are those of Redis Cluster (CRC16 of the key or of its hash tag), so that every Redis Cluster client
 * computes the same ones. Placement is a minimum-cost flow. Everything public here is a value or a pure function, safe
 * to share between threads.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Every shard has as many replicas as the factor, on distinct nodes, in distinct zones where there are enough.
 *   <li>Every node holds its share by weight, rounded down or up.
 *   <li>No other table with these properties moves fewer replicas.
 *   <li>Equal input gives equal output in every process.
 * </ul>
 *
 * <p>Imports {@code core.step} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.ring;

import org.jspecify.annotations.NullMarked;
