package dev.kvorum.server.node;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.node.FrameWriter;
import dev.kvorum.core.ring.NodeId;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Sends the messages of one event loop to other nodes. All messages for one node in one turn of the loop leave as one
 * frame. Used on that loop's thread; the sockets may belong to other loops.
 */
final class Outbox {

    private static final class Waiting {
        final PeerLink link;
        final FrameWriter frame = new FrameWriter();

        Waiting(PeerLink link) {
            this.link = link;
        }
    }

    private final Context context;
    private final LongSupplier syncedCommit;
    private final Map<NodeId, Waiting> peers = new HashMap<>();
    private final List<Waiting> toFlush = new ArrayList<>();

    /**
     * Creates the outbox of one event loop.
     *
     * @param syncedCommit returns the number of the last write batch that this node has synced. Every frame carries it,
     *     so that other nodes notice if this node later restarts from an old copy of its data
     */
    Outbox(Context context, LongSupplier syncedCommit) {
        this.context = context;
        this.syncedCommit = syncedCommit;
    }

    /** Sends all further messages for the peer of this connection over it, in place of any earlier connection. */
    void open(PeerLink link) {
        peers.put(link.peer, new Waiting(link));
    }

    /**
     * Stops using a connection; until another one opens, messages to its peer are dropped. Returns false if a newer
     * connection had already replaced this one.
     */
    boolean close(PeerLink link) {
        Waiting waiting = peers.get(link.peer);
        if (waiting == null || waiting.link != link) {
            return false;
        }
        peers.remove(link.peer);
        return true;
    }

    void send(NodeId to, ReplicationMessage message) {
        Waiting waiting = peers.get(to);
        if (waiting == null || !waiting.link.takes(waiting.frame.sizeBytes())) {
            return;
        }
        if (waiting.frame.isEmpty()) {
            if (toFlush.isEmpty()) {
                context.runOnContext(turnEnds -> flush());
            }
            toFlush.add(waiting);
        }
        waiting.frame.add(message);
    }

    private void flush() {
        long commit = syncedCommit.getAsLong();
        for (Waiting waiting : toFlush) {
            waiting.link.write(waiting.frame.finish(Clock.nowMs(), Clock.wallMs(), commit));
        }
        toFlush.clear();
    }
}
