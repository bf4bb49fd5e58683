/**
 * The ring while it changes: the target of a ring change, the move of one replica, and a shard's row, which says whose
 * answers count meanwhile.
 *
 * <p>All are values that the authority decides and the lanes follow. Imports {@code core.ring} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.ring.change;

import org.jspecify.annotations.NullMarked;
