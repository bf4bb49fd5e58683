package dev.kvorum.core.node.discard;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.NodeId;

/** What a {@link Discard} asks its shell to do. */
public sealed interface DiscardEffect {

    /** Send a message to another node. It may be lost, delayed or doubled. */
    record Send(NodeId to, ScanMessage message) implements DiscardEffect {}

    /** Record the damage in the volume, so that the process ends and the next one begins a new volume. */
    record GiveUp() implements DiscardEffect {}

    /** Delete the former store, if there is one. Answer with {@link DiscardInput.FormerKept} if that fails. */
    record DeleteFormer() implements DiscardEffect {}
}
