/**
 * All sockets of a node are created here, in {@link dev.kvorum.server.net.Endpoints}. Beside it stand the network
 * transport of the event loops (epoll or Java NIO), hooks for newly accepted connections, TLS, and a workaround for
 * Netty's handling of half-closed sockets.
 */
@NullMarked
package dev.kvorum.server.net;

import org.jspecify.annotations.NullMarked;
