/**
 * The shell around a {@link dev.kvorum.core.node.connection.Connection}: parses its commands, turns them into requests,
 * and encodes the replies. What a command means is behind {@link dev.kvorum.server.resp.connection.Interpreter}.
 *
 * <p>Everything here belongs to one event loop, and no class knows one that uses it. From the top, the main ones are
 * {@code Acceptor}, {@code CommandReader}, {@code RespConnection}, {@code Session}, {@code Exchange},
 * {@code Responder}, {@code LoopShell}, {@code RespOutput} and {@code RespLoop}.
 */
@NullMarked
package dev.kvorum.server.resp.connection;

import org.jspecify.annotations.NullMarked;
