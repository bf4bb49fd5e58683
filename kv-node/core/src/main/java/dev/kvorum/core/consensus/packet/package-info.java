/**
 * The messages between Raft replicas, and the binary form of these and of what is stored. Imports {@code consensus.log}
 * and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.consensus.packet;

import org.jspecify.annotations.NullMarked;
