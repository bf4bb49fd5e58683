/**
 * Carries out the lanes' {@link dev.kvorum.core.lane.StreamEffect}s: sends the stored bytes of a shard over a
 * connection of their own, into table files that the target ingests.
 *
 * <p>Nothing here blocks a loop of the node, or moves bytes on it. Whatever goes wrong ends one stream, and never the
 * node. See {@code docs/internals/server.md}.
 */
@NullMarked
package dev.kvorum.server.stream;

import org.jspecify.annotations.NullMarked;
