/**
 * The server process of a node: {@link dev.kvorum.server.Main} reads the configuration, opens the network ports and
 * runs until it is told to stop.
 *
 * <p>The distributed protocols are machines in module {@code core}, which do no I/O. The server runs them with real
 * clocks, sockets and a disk. It decides by itself whether to accept a greeting, and the steps of a retirement and of a
 * recovery by force. {@code docs/internals/server.md} shows the threads and packages. May import all packages of the
 * server.
 */
@NullMarked
package dev.kvorum.server;

import org.jspecify.annotations.NullMarked;
