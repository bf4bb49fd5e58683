/**
 * The state that the authority replicates (nodes, shards, buckets, settings), and its form on disk.
 *
 * <p>A state never changes; a command works on a {@link dev.kvorum.core.authority.state.StateDraft} of it. Imports
 * {@code authority.command}, {@code core.ring}, {@code ring.change} and {@code core.wire}, and knows no rule.
 */
@NullMarked
package dev.kvorum.core.authority.state;

import org.jspecify.annotations.NullMarked;
