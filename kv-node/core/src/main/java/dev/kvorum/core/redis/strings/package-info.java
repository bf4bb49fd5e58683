/** Redis's commands for strings, bits, and keys of any kind. The door shares the parsing of their options. */
@NullMarked
package dev.kvorum.core.redis.strings;

import org.jspecify.annotations.NullMarked;
