/**
 * What the HTTP and RESP doors accept with a value, and show of it, in the same way: levels, contexts, ETags, content
 * types, and the limits of a transaction. Invalid input throws {@link dev.kvorum.server.web.Refused}.
 *
 * <p>Imports {@code server.door}, {@code server.json}, {@code server.web} and {@code core} values.
 */
@NullMarked
package dev.kvorum.server.value;

import org.jspecify.annotations.NullMarked;
