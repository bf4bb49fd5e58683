/** Redis's commands for strings, bits, and keys of any kind. Many are a {@code PlainCommand}. */
@NullMarked
package dev.kvorum.core.redis.strings;

import org.jspecify.annotations.NullMarked;
