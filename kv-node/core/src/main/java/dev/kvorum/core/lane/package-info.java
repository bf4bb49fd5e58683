/**
 * The contract of the state machine that serves one {@link dev.kvorum.core.lane.Lane} of shards. It consists of
 * settings, inputs, effects and messages: values and their binary form only.
 */
@NullMarked
package dev.kvorum.core.lane;

import org.jspecify.annotations.NullMarked;
