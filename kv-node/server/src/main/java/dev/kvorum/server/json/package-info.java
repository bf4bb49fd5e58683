/**
 * The JSON documents that more than one door (network API) reads or writes: errors, the ring, the bootstrap document.
 *
 * <p>Reading is strict: unknown, missing and repeated fields are refused by name. Imports {@code core} values and
 * Jackson's streaming parser and generator.
 */
@NullMarked
package dev.kvorum.server.json;

import org.jspecify.annotations.NullMarked;
