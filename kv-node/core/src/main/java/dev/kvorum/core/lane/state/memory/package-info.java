/**
 * Charges what the requests of a lane load and answer to the node's memory budget. See {@code
 * docs/internals/overload.md}.
 */
@NullMarked
package dev.kvorum.core.lane.state.memory;

import org.jspecify.annotations.NullMarked;
