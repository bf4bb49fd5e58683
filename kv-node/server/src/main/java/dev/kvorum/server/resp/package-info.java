/**
 * The Redis protocol, versions 2 and 3, over TCP. {@code redis-cli}, {@code redis-benchmark} and Redis Cluster clients
 * can talk to a node without changes.
 *
 * <p>Commands are parsed in the read buffer. Replies leave in the order of the commands, even if a later one is ready
 * first, and are flushed once per read. The limits of {@link dev.kvorum.server.config.DoorConfig} bound the memory that
 * a client can take. Each object belongs to one event loop. Source: the RESP3 specification and the Redis Cluster
 * specification. Imports its sub-packages, {@code server.door}, {@code server.config}, {@code server.metrics} and
 * {@code server.net}.
 */
@NullMarked
package dev.kvorum.server.resp;

import org.jspecify.annotations.NullMarked;
