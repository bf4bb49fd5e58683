/**
 * The JSON documents of the HTTP client API and the admin API: errors, the ring, the bootstrap document and admin
 * commands.
 *
 * <p>Reading is strict: an unknown, missing or repeated field gets an error that names it. Imports {@code core} values
 * and Jackson's streaming parser and generator.
 */
@NullMarked
package dev.kvorum.server.json;

import org.jspecify.annotations.NullMarked;
