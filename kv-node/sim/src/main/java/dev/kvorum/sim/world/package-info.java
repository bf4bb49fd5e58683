/**
 * A simulated cluster: nodes that run the same machines as the server, with their clocks, disks and connections.
 *
 * <p>Messages are encoded and decoded as in a real node. Connections behave as TCP does: in order, at most once, and
 * either side may notice late or never that the other one has closed. Disks distinguish what is synced from what is
 * not. Imports {@code core} and {@code sim.engine}.
 */
@NullMarked
package dev.kvorum.sim.world;

import org.jspecify.annotations.NullMarked;
