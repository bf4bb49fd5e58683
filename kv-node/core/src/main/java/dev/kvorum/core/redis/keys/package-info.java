/** Redis's commands that list keys, as programs run them, and the cursors and options that all scans of keys share. */
@NullMarked
package dev.kvorum.core.redis.keys;

import org.jspecify.annotations.NullMarked;
