/**
 * Keeps each bucket that has {@code maxBytes} near that size. The home of a shard counts the bucket's bytes, and
 * deletes the keys that were used longest ago by ordinary conditional writes, so that replication and repair need to
 * know nothing of it. See {@code docs/internals/eviction.md}.
 */
@NullMarked
package dev.kvorum.core.eviction;

import org.jspecify.annotations.NullMarked;
