/**
 * The commands by which Redis tools look at the server, and which therefore cover all event loops or all nodes. See
 * {@code docs/internals/inquiries.md}.
 */
@NullMarked
package dev.kvorum.server.resp.tools;

import org.jspecify.annotations.NullMarked;
