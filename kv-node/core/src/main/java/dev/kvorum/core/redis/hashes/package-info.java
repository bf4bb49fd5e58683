/** Redis's commands for hashes and sets. Both name their entries by {@link dev.kvorum.core.redis.Elements}. */
@NullMarked
package dev.kvorum.core.redis.hashes;

import org.jspecify.annotations.NullMarked;
