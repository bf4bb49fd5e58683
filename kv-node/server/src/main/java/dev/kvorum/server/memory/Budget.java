package dev.kvorum.server.memory;

import dev.kvorum.core.ring.BucketTraits;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The memory that clients and other nodes may take on this node. All event loops share it, so it does not grow with
 * their number. May be used from any thread.
 *
 * @param clients the heap for connections, requests that are still arriving, commands that wait or run in portions, and
 *     replies that wait for their turn
 * @param replies the direct memory for replies that the clients' sockets have not taken yet
 * @param peers the direct memory for messages that the sockets to other nodes have not taken yet
 * @param work the heap for what requests have loaded, and for their answers until a connection or link has them
 * @param largeChanges the heap with which this node's leaders publish changes that were too large for a journal
 * @param records the large replies that this node's leaders keep in their journals, of which each replica has a copy
 * @param patchingLanes how many lanes share the memory for changed pages that are not published yet
 * @param participantOverdraft for the participants of transactions, whose coordinator may have the other one
 */
public record Budget(
        Allowance clients,
        Allowance replies,
        Allowance peers,
        Allowance work,
        Allowance largeChanges,
        Allowance records,
        AtomicInteger patchingLanes,
        Overdraft overdraft,
        Overdraft participantOverdraft) {

    /** What an open connection of a client is charged, with the objects of Netty and Vert.x. */
    public static final int CONNECTION_BYTES = 4_096;

    /** Larger values need a leader bucket that allows them. */
    public static final int LARGE_VALUE_BYTES = BucketTraits.MAX_PAIR_BYTES;

    /** How often the ports charge a large value: for itself, and for its copies in frames and journals. */
    public static final int LARGE_VALUE_COPIES = 3;

    /**
     * Shares out the memory of a process.
     *
     * @param clientBytes the size of {@link #clients}
     * @param networkBytes the direct memory that the object cache leaves. Replies get only a quarter, because a buffer
     *     can be twice as large as its content
     */
    public static Budget of(long clientBytes, long networkBytes) {
        return new Budget(
                new Allowance(clientBytes),
                new Allowance(Math.min(networkBytes, clientBytes) / 4),
                new Allowance(networkBytes / 2),
                new Allowance(clientBytes / 4),
                new Allowance(clientBytes / 3),
                new Allowance(clientBytes / 16),
                new AtomicInteger(),
                new Overdraft(),
                new Overdraft());
    }

    /**
     * The most heap that one command may take. It is less than what large holdings may take together, so that a command
     * within this limit does fit when it is tried again on a quiet node.
     */
    public long commandBytes() {
        return clients.mostBytes() / 3 * 2;
    }

    /**
     * Charges a large request until the returned task runs, which the gate's count of requests would not bound. It
     * cannot fail, because the port has held as much while the request arrived.
     */
    public Runnable keep(long requestBytes) {
        clients.add(LARGE_VALUE_COPIES * requestBytes);
        return () -> clients.add(-LARGE_VALUE_COPIES * requestBytes);
    }

    /** Whether new connections are served. They leave a sixteenth for the requests of those that are open. */
    public boolean takesConnections() {
        return clients.usedBytes() < clients.mostBytes() / 16 * 15;
    }

    /** Whether so much is taken that clients get only small buffers for their replies. */
    public boolean isTight() {
        return !clients.hasSpare() || !replies.hasSpare();
    }

    /** Whether replies have exceeded the budget, so that clients which do not read them must be disconnected. */
    public boolean isOverdrawn() {
        return clients.isOverdrawn() || replies.isOverdrawn();
    }
}
