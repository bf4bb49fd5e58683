/**
 * The interfaces between a node's network APIs and the rest of the node.
 *
 * <p>The code calls each API a door; they are in the packages {@code http}, {@code resp} and {@code admin}. A door only
 * translates its protocol into calls of these interfaces, which package {@code node} implements, and decides nothing
 * about replication. A door submits a request and gets its answer on the event loop that read the request. Imports
 * {@code core} values only.
 */
@NullMarked
package dev.kvorum.server.door;

import org.jspecify.annotations.NullMarked;
