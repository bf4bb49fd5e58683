/**
 * The values that a Raft replica stores and finds again: entries, their positions, term and vote, and who belongs to
 * the group.
 *
 * <p>Knows nothing of the machine in {@code core.consensus}.
 */
@NullMarked
package dev.kvorum.core.consensus.log;

import org.jspecify.annotations.NullMarked;
