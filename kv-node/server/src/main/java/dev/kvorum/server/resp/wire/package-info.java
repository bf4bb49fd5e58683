/**
 * The bytes of RESP: the parser and its buffers, replies and their writer, and what a client has chosen about them.
 * Knows neither connections nor commands.
 */
@NullMarked
package dev.kvorum.server.resp.wire;

import org.jspecify.annotations.NullMarked;
