/**
 * The interface of a lane's machine: its settings, inputs, effects and messages, as values and in binary form. A node
 * runs one such machine for each {@link dev.kvorum.core.lane.Lane}.
 */
@NullMarked
package dev.kvorum.core.lane;

import org.jspecify.annotations.NullMarked;
