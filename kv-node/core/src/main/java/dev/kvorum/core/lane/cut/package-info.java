/**
 * The values by which a backup asks a lane for a cut: a snapshot of one shard in this node's store that has every write
 * which was acknowledged before, and each transaction of a leader bucket whole or not at all.
 */
@NullMarked
package dev.kvorum.core.lane.cut;

import org.jspecify.annotations.NullMarked;
