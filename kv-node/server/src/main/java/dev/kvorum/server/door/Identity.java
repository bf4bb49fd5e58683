package dev.kvorum.server.door;

import dev.kvorum.core.ring.NodeId;

/**
 * The ids of this node, as written on its volume.
 *
 * @param volumeId 32 hex digits, chosen anew whenever the node starts with an empty store
 */
public record Identity(NodeId id, String volumeId) {}
