package dev.kvorum.sim.world;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.wire.ReceivedTexts;
import dev.kvorum.core.wire.SentTexts;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One connection between two nodes, as with TCP. What one end sends arrives at the other end in order and at most once.
 * It does not arrive if either end has closed the connection.
 */
final class Connection {

    /**
     * One end of a connection: the process that holds it, and the frames that wait there until the network between the
     * nodes works again.
     */
    static final class End {
        final Node node;
        final int life;
        final boolean isOldCopy;

        /** The event loop of the node that handles this connection. */
        final Loop loop;

        /** The other node's greeting, once it has arrived. */
        @Nullable
        Greeting shown;

        boolean open;
        long lastArrivalUs;
        long lastHeardUs;
        final ArrayDeque<byte[]> held = new ArrayDeque<>();
        final ReceivedTexts received = new ReceivedTexts();
        final FrameReader reader = new FrameReader(received);

        /** For each event loop of the node. */
        final TreeMap<Integer, SentTexts> sent = new TreeMap<>();

        byte @Nullable [] lastFrame;

        End(Node node) {
            this.node = node;
            this.life = node.life();
            this.isOldCopy = node.authority().volume().isOldCopy();
            this.loop = node.anyLoop();
        }

        Greeting shown() {
            return Objects.requireNonNull(shown);
        }

        boolean isOfThisLife() {
            return node.life() == life;
        }
    }

    final End dialler;
    final End accepter;

    Connection(Node dialler, Node accepter) {
        this.dialler = new End(dialler);
        this.accepter = new End(accepter);
    }

    End end(Node node) {
        return dialler.node == node ? dialler : accepter;
    }

    End other(End end) {
        return end == dialler ? accepter : dialler;
    }
}
