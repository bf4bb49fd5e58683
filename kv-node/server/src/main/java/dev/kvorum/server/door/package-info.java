/**
 * The interfaces between a node's doors and the rest of the node.
 *
 * <p>A door is a port for clients or administrators, with the code that speaks its protocol. The doors are in the
 * packages {@code http}, {@code resp} and {@code admin}. A door only translates its protocol into calls of these
 * interfaces, and decides nothing about replication. A door submits a request and gets its answer on the event loop
 * that read the request. Imports {@code server.memory}, {@code server.thread} and {@code core}.
 */
@NullMarked
package dev.kvorum.server.door;

import org.jspecify.annotations.NullMarked;
