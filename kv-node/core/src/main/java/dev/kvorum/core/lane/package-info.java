/**
 * The interface of the replication state machine: its settings, inputs, outputs and messages, as values and in binary
 * form. A node runs one such state machine for each {@link dev.kvorum.core.lane.Lane}, a fixed subset of the shards.
 */
@NullMarked
package dev.kvorum.core.lane;

import org.jspecify.annotations.NullMarked;
