/**
 * The binary form of everything that crosses the network or is written to disk: a writer with a growing array, and a
 * reader that checks what it reads. A replay window recognises messages that arrive twice, and a link carries the text
 * of a script only once.
 *
 * <p>Integers that tend to be small are variable-length (LEB128); all others are big-endian. The reader checks each
 * length against the bytes that are left. So malformed input causes a {@link dev.kvorum.core.wire.MalformedException},
 * never an {@code OutOfMemoryError}. Imports only the JDK.
 */
@NullMarked
package dev.kvorum.core.wire;

import org.jspecify.annotations.NullMarked;
