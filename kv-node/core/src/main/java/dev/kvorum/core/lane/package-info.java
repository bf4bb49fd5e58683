/**
 * The contract of the state machine that serves one {@link dev.kvorum.core.lane.Lane} of shards: its settings, what
 * the shell passes in, what it asks of the shell, and its messages to other nodes. Values and their binary form only.
 */
@NullMarked
package dev.kvorum.core.lane;

import org.jspecify.annotations.NullMarked;
