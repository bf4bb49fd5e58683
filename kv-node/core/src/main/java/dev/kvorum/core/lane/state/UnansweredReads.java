package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the reads that each other node has yet to answer, so that further ones avoid a slow replica. The lanes of an
 * event loop share one instance, because they share the frames that leave at the end of its turn.
 *
 * <p>Reads count only once their frame has left. Otherwise those of one turn would alternate between two replicas, and
 * take twice as many frames, system calls and packets.
 */
public final class UnansweredReads {

    private static final class Peer {
        int reads;

        /** The last turn with a message for this node, and how many of the reads were asked in it. */
        long frameTurn = -1;

        int readsInFrame;
    }

    private final Map<NodeId, Peer> peers = new HashMap<>();
    private long turn;

    /** Called for each message, which waits in a frame until {@link #onFlushed}. */
    public void onSend(NodeId to) {
        Peer peer = peer(to);
        if (!hasFrame(peer)) {
            peer.frameTurn = turn;
            peer.readsInFrame = 0;
        }
    }

    public void onFlushed() {
        turn++;
    }

    /** Called after the request has been sent. */
    public void onAsked(NodeId replica) {
        Peer peer = peer(replica);
        peer.reads++;
        peer.readsInFrame++;
    }

    /** Called when the answer has come, or is no longer awaited. */
    public void onEnded(NodeId replica) {
        peer(replica).reads--;
    }

    /** Whether the first node has fewer reads to answer, or as many and only it gets a frame anyway. */
    public boolean prefers(NodeId one, NodeId other) {
        Peer first = peer(one);
        Peer second = peer(other);
        int difference = sentReads(first) - sentReads(second);
        return difference == 0 ? hasFrame(first) && !hasFrame(second) : difference < 0;
    }

    private int sentReads(Peer peer) {
        return hasFrame(peer) ? Math.max(0, peer.reads - peer.readsInFrame) : peer.reads;
    }

    private boolean hasFrame(Peer peer) {
        return peer.frameTurn == turn;
    }

    private Peer peer(NodeId node) {
        return peers.computeIfAbsent(node, _ -> new Peer());
    }
}
