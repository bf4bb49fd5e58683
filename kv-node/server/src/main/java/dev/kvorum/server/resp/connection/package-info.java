/**
 * A RESP connection: reads commands, keeps their order on each key, and sends the replies in the order of the commands.
 *
 * <p>Everything here belongs to one event loop. What a command means is behind
 * {@link dev.kvorum.server.resp.connection.Interpreter}. Within {@code resp}, it imports only {@code resp.wire}.
 */
@NullMarked
package dev.kvorum.server.resp.connection;

import org.jspecify.annotations.NullMarked;
