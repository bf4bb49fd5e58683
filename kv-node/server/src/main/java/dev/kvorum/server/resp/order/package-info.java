/** Turns a command into the requests or the walk that carry it out. It knows no socket. */
@NullMarked
package dev.kvorum.server.resp.order;

import org.jspecify.annotations.NullMarked;
