/** How a lane of a new process takes on homes, reads and moved shards gradually. */
@NullMarked
package dev.kvorum.core.lane.state.slowstart;

import org.jspecify.annotations.NullMarked;
