/**
 * The process of a node: {@link dev.kvorum.server.Main} reads the configuration, opens the doors (network APIs) and
 * runs until it is told to stop.
 *
 * <p>The server gives the state machines of {@code core} real clocks, sockets and a disk. It decides nothing about a
 * protocol. {@code docs/internals/server.md} shows the threads and packages. Imports all packages of the server.
 */
@NullMarked
package dev.kvorum.server;

import org.jspecify.annotations.NullMarked;
