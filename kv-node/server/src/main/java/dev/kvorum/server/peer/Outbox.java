package dev.kvorum.server.peer;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.node.link.FrameWriter;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.SentTexts;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Sends the messages of one event loop to other nodes. All messages for one node in one turn of the loop leave as one
 * frame, unless they are very many. Used on that loop's thread; the sockets may belong to other loops.
 */
public final class Outbox {

    /** A larger frame leaves at once. Frames have a limit, and a writer keeps the buffer of its largest frame. */
    private static final int FRAME_BYTES = 256 << 10;

    /**
     * A link that is full still takes so many bytes of small messages. Without them, a burst of large values would cost
     * other requests their answers.
     */
    private static final int RESERVE_BYTES = 128 << 10;

    /** Longer than any timeout. */
    private static final int EXPIRED_MS = 3_600_000;

    private static final class Waiting {
        final PeerLink link;
        final SentTexts texts;

        /** The clients of the writes that the frame forwards. */
        final List<Presence> clients = new ArrayList<>();

        FrameWriter frame = new FrameWriter();
        boolean due;
        boolean hasReply;
        int reserveUsedBytes;

        Waiting(PeerLink link) {
            this.link = link;
            this.texts = link.newTexts();
        }
    }

    private final Context context;
    private final LoopStalls stalls;
    private final LongSupplier syncedCommit;
    private final Allowance allowance;
    private final Runnable flushed;
    private final Map<NodeId, Waiting> peers = new HashMap<>();
    private final List<Waiting> toFlush = new ArrayList<>();
    private final ArrayDeque<Runnable> lastSenders = new ArrayDeque<>();
    private final AtomicInteger framesWithReplies = new AtomicInteger();
    private boolean isFlushDue;
    private long sentBytes;
    private int textRoomBytes;

    /**
     * Creates the outbox of one event loop.
     *
     * @param syncedCommit returns this node's synced commit number. Every frame carries it, so that other nodes notice
     *     if this node later restarts from an old copy of its volume
     * @param allowance what the unsent frames of all event loops may take together
     * @param flushed called when the frames of a turn have left
     */
    public Outbox(Context context, LongSupplier syncedCommit, Allowance allowance, Runnable flushed) {
        this.flushed = flushed;
        this.allowance = allowance;
        this.context = context;
        this.stalls = Presences.stallsOf(context);
        this.syncedCommit = syncedCommit;
    }

    /** Sends all further messages for the peer of this link over it, in place of any earlier link. */
    public void open(PeerLink link) {
        peers.put(link.peer, new Waiting(link));
    }

    /**
     * Stops using a link; until another one opens, messages to its peer are dropped. Returns false if a newer link had
     * already replaced this one.
     */
    public boolean close(PeerLink link) {
        Waiting waiting = peers.get(link.peer);
        if (waiting == null || waiting.link != link) {
            return false;
        }
        peers.remove(link.peer);
        return true;
    }

    /** Lets each link keep so many bytes of {@link SentTexts}. Older nodes need 0, with which it begins. */
    public void keepTexts(int roomBytes) {
        textRoomBytes = roomBytes;
    }

    /** The bytes for this node that its socket has not taken yet. */
    public long waitingBytes(NodeId to) {
        Waiting waiting = peers.get(to);
        return waiting == null ? 0 : waiting.link.waitingBytes();
    }

    /** Whether a socket has yet to take the reply to a write. For any thread. */
    public boolean hasUnsentReplies() {
        return framesWithReplies.get() > 0;
    }

    /** Returns false if the message is dropped. A client is then told so, if the message answers its read. */
    public boolean send(NodeId to, ReplicationMessage message) {
        Waiting waiting = peers.get(to);
        if (waiting == null) {
            return false;
        }
        boolean mustArrive = message instanceof ReplicationMessage.Forwarded reply && reply.mustArrive();
        if (mustArrive && !waiting.hasReply) {
            waiting.hasReply = true;
            framesWithReplies.incrementAndGet();
        }
        if (waiting.link.takes(waiting.frame.sizeBytes(), allowance)) {
            waiting.reserveUsedBytes = 0;
        } else if (!mustArrive && !takeReserve(waiting, message)) {
            waiting.link.onDropped();
            ReplicationMessage refusal = LostReplies.inPlaceOf(message);
            if (refusal != null && takeReserve(waiting, refusal)) {
                add(waiting, refusal);
            }
            return false;
        }
        add(waiting, message);
        return true;
    }

    private static boolean takeReserve(Waiting waiting, ReplicationMessage message) {
        if (waiting.reserveUsedBytes >= RESERVE_BYTES || message.valueBytes() > Charges.FREE_BYTES) {
            return false;
        }
        FrameWriter alone = new FrameWriter();
        alone.add(message);
        boolean isSmall = alone.sizeBytes() <= 2 * Charges.FREE_BYTES;
        waiting.reserveUsedBytes += isSmall ? alone.sizeBytes() : 0;
        return isSmall;
    }

    private void add(Waiting waiting, ReplicationMessage message) {
        if (!waiting.due) {
            waiting.due = true;
            flushSoon();
            toFlush.add(waiting);
        }
        waiting.texts.resize(textRoomBytes);
        waiting.frame.add(message, waiting.texts);
        if (message instanceof ReplicationMessage.Forward forward
                && forward.request().presence() != null) {
            waiting.clients.add(forward.request().presence());
        }
        if (waiting.frame.sizeBytes() > FRAME_BYTES) {
            write(waiting);
            waiting.frame = new FrameWriter();
        }
    }

    /** Runs the task at the end of this turn, so that its messages join the turn's frames. */
    public void beforeFlush(Runnable sender) {
        lastSenders.add(sender);
        flushSoon();
    }

    private void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            context.runOnContext(turnEnds -> flush());
        }
    }

    private void flush() {
        while (!lastSenders.isEmpty()) {
            lastSenders.remove().run();
        }
        isFlushDue = false;
        for (Waiting waiting : toFlush) {
            waiting.due = false;
            if (!waiting.frame.isEmpty()) {
                write(waiting);
            }
        }
        toFlush.clear();
        flushed.run();
    }

    /** The size of all frames so far. Other threads may see a slightly old value. */
    public long sentBytes() {
        return sentBytes;
    }

    /**
     * A client may have left during a stall since its write was added, which cannot be taken out again. The frame is
     * then dated back, so that the receiver refuses all its requests as expired (rule C7).
     */
    private long sentMs(List<Presence> clients) {
        long nowMs = Clock.nowMs();
        boolean areAllPresent = true;
        for (int at = 0; at < clients.size() && areAllPresent; at++) {
            areAllPresent = clients.get(at).state(nowMs, stalls) != Presence.State.GONE;
        }
        clients.clear();
        return areAllPresent ? nowMs : nowMs - EXPIRED_MS;
    }

    private void write(Waiting waiting) {
        sentBytes += waiting.frame.sizeBytes();
        Future<Void> written = waiting.link.write(
                waiting.frame.finishInPlace(sentMs(waiting.clients), Clock.wallMs(), syncedCommit.getAsLong()),
                allowance);
        if (waiting.hasReply) {
            waiting.hasReply = false;
            written.onComplete(_ -> framesWithReplies.decrementAndGet());
        }
    }
}
