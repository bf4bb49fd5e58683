/**
 * Redis's streams and their consumer groups. All of a stream lies in one tree, so its groups are replicated, renamed,
 * copied, expired and backed up with it. {@code docs/internals/streams.md} has the layout. Imports {@code ordered}.
 */
@NullMarked
package dev.kvorum.core.redis.streams;

import org.jspecify.annotations.NullMarked;
