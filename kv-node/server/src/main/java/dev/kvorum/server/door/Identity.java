package dev.kvorum.server.door;

import dev.kvorum.core.ring.NodeId;

/**
 * The ids of this node, as written in its data directory.
 *
 * @param volumeId identifies the content of the data directory: 32 hex digits, chosen anew whenever the node starts
 *     with an empty store
 */
public record Identity(NodeId id, String volumeId) {}
