/**
 * Runs scripts in Redis's build of Lua 5.1, through {@code java.lang.foreign}. See {@code docs/internals/scripts.md}.
 *
 * <p>Two rules keep the process alive: no Lua error unwinds a Java frame, and no Java exception unwinds a native one. A
 * Lua string is held as a Java string with one character for each byte.
 */
@NullMarked
package dev.kvorum.lua;

import org.jspecify.annotations.NullMarked;
