/** How a lane of a new process takes on homes, reads and moved shards gradually. */
@NullMarked
package dev.kvorum.core.shard.slowstart;

import org.jspecify.annotations.NullMarked;
