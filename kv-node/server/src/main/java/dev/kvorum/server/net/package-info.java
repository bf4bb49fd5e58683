/**
 * The network transport of the event loops (epoll or Java NIO), hooks for newly accepted connections, and a workaround
 * for Netty's handling of half-closed sockets.
 */
@NullMarked
package dev.kvorum.server.net;

import org.jspecify.annotations.NullMarked;
