/**
 * Wires together the protocols of one node: data replication, the failure detector and the cluster's Raft group. Also
 * defines the handshake and the frames on connections between nodes. Used by the server and the simulator alike. The
 * only package of {@code core} that imports all others.
 */
@NullMarked
package dev.kvorum.core.node;

import org.jspecify.annotations.NullMarked;
