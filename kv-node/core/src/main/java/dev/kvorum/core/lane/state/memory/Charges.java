package dev.kvorum.core.lane.state.memory;

import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What each request of one lane has taken of the {@link NodeMemory}, and the requests that wait for some. A request
 * whose charge cannot grow gives up all that it has loaded, and starts again once its whole need is reserved.
 *
 * <p>Only the coordinator of a transaction waits while it holds memory, or even the overdraft. The participants for
 * which it waits have their own queues and their own overdraft, so there is no deadlock.
 */
public final class Charges {

    /** So much is not charged, because the number of requests in flight is limited. */
    public static final int FREE_BYTES = 2_560;

    /** Identifies a request by its {@code equals}, from its arrival to its answer. */
    public interface Payer {

        /** The node that gets the answer; null for a client of this node. */
        @Nullable
        NodeId receiver();

        /** Whether the client's node has room for the answer already. */
        default boolean hasRoom() {
            return false;
        }
    }

    private static final class Charge {
        long bytes;
        long receivedBytes;
        long wantedBytes;
        long givesUpAtMs = Long.MAX_VALUE;
        int prolongedMs;

        /** Where the request wants to send its bytes next. */
        @Nullable
        NodeId receiver;

        boolean isOfParticipant;
        boolean hasOverdraft;
        boolean hasParticipantOverdraft;
        boolean hasRoom;
    }

    /** Each receiver has its own queues, so that a stalled link holds up no other requests. */
    private record QueueId(@Nullable NodeId receiver, boolean isSmall, boolean hasRoom, boolean isOfParticipants) {

        static QueueId of(Charge charge, long bytes) {
            return new QueueId(
                    charge.receiver,
                    bytes <= NodeMemory.SMALL_BYTES,
                    charge.receiver == null && charge.hasRoom,
                    charge.isOfParticipant);
        }
    }

    private record Waiter(Charge charge, long givesUpAtMs, long number, Runnable start, Runnable giveUp) {}

    private static final Comparator<Waiter> BY_URGENCY =
            Comparator.comparingLong(Waiter::givesUpAtMs).thenComparingLong(Waiter::number);

    private final Map<Payer, Charge> charges = new HashMap<>();
    private final Map<QueueId, PriorityQueue<Waiter>> queues = new LinkedHashMap<>();
    private NodeMemory memory = NodeMemory.UNLIMITED;
    private Predicate<NodeId> isBehind = _ -> false;
    private long lastNumber;
    private int waiting;

    /** Must be called before the first request. Large requests wait while their receiver {@code lags}. */
    public void limitTo(NodeMemory shared, Predicate<NodeId> lags) {
        isBehind = lags;
        memory = shared;
    }

    public NodeMemory memory() {
        return memory;
    }

    /** How many requests wait for memory. */
    public int waiting() {
        return waiting;
    }

    /** Charges the keys and values of a forwarded request. If this returns false, the request must be refused. */
    public boolean receive(Payer payer, long bytes) {
        if (bytes <= FREE_BYTES) {
            return true;
        }
        boolean fits = memory.takeReceived(bytes);
        if (fits) {
            chargeOf(payer).receivedBytes += bytes;
        }
        return fits;
    }

    /**
     * Raises the request's charge to at least {@code bytes}. If this returns false, the request must {@link #await}.
     *
     * @param expectedBytes what to reserve for its next start in that case
     */
    public boolean hold(Payer payer, long bytes, long expectedBytes) {
        if (bytes <= FREE_BYTES) {
            return true;
        }
        Charge charge = chargeOf(payer);
        if (charge.hasOverdraft || charge.hasParticipantOverdraft || bytes <= charge.bytes) {
            return true;
        }
        charge.wantedBytes = Math.max(bytes, expectedBytes);
        charge.receiver = payer.receiver();
        charge.hasRoom = payer.hasRoom();
        boolean hasHadTurn = charge.bytes > (bytes <= NodeMemory.SMALL_BYTES ? 0 : NodeMemory.SMALL_BYTES);
        return (hasHadTurn || waiting == 0 || !queues.containsKey(QueueId.of(charge, bytes)))
                && !isBackedUp(charge, bytes)
                && (grow(charge, bytes) || (waiting == 0 && overdraw(charge)));
    }

    /**
     * When a request stops waiting for memory or for a turn: with half of its timeout left, however often it
     * starts again. A write that ran just before its deadline would end as {@code unknown}.
     */
    public long givesUpAtMs(Payer payer, long deadlineMs, int timeoutMs) {
        Charge charge = chargeOf(payer);
        charge.givesUpAtMs = Math.min(charge.givesUpAtMs, deadlineMs - timeoutMs / 2);
        return charge.givesUpAtMs;
    }

    /** Notes that the request's deadline has moved, and returns by how much it has in all its attempts here. */
    public int prolong(Payer payer, int moreMs) {
        Charge charge = chargeOf(payer);
        charge.givesUpAtMs += charge.givesUpAtMs == Long.MAX_VALUE ? 0 : moreMs;
        charge.prolongedMs += moreMs;
        return charge.prolongedMs;
    }

    public int prolongedMs(Payer payer) {
        Charge charge = charges.isEmpty() ? null : charges.get(payer);
        return charge == null ? 0 : charge.prolongedMs;
    }

    public long wantedBytes(Payer payer) {
        Charge charge = charges.get(payer);
        return charge == null ? 0 : charge.wantedBytes;
    }

    /** Notes, before it must {@link #await}, that the request is a message of a transaction across slots. */
    public void onParticipating(Payer payer) {
        chargeOf(payer).isOfParticipant = true;
    }

    /** Queues a request that has dropped all that it had loaded. {@link #resume} runs one of the two callbacks. */
    public void await(Payer payer, long givesUpAtMs, Runnable start, Runnable giveUp) {
        Charge charge = chargeOf(payer);
        unload(charge);
        waiting++;
        queues.computeIfAbsent(QueueId.of(charge, charge.wantedBytes), _ -> new PriorityQueue<>(BY_URGENCY))
                .add(new Waiter(charge, givesUpAtMs, ++lastNumber, start, giveUp));
    }

    /** Whether the request may go to another node now. If not, it must {@link #await}: a full link would drop it. */
    public boolean mayForward(Payer payer, NodeId target, long bytes) {
        onUnloaded(payer);
        if (bytes <= FREE_BYTES || !isBackedUp(target, bytes)) {
            return true;
        }
        Charge charge = chargeOf(payer);
        charge.wantedBytes = bytes;
        charge.receiver = target;
        return false;
    }

    /** The request has dropped all that it had loaded. */
    public void onUnloaded(Payer payer) {
        Charge charge = charges.isEmpty() ? null : charges.get(payer);
        if (charge != null) {
            unload(charge);
        }
    }

    /** Lets the requests that wait for a link start again if its node has failed, so that they find its successor. */
    public void onViewChanged(Predicate<NodeId> isLive) {
        List<Waiter> stranded = new ArrayList<>();
        queues.forEach((id, queue) -> {
            while (id.receiver != null && !isLive.test(id.receiver) && !queue.isEmpty()) {
                stranded.add(queue.remove());
            }
        });
        if (!stranded.isEmpty()) {
            queues.values().removeIf(PriorityQueue::isEmpty);
            waiting -= stranded.size();
            announceUrgent();
            stranded.forEach(waiter -> waiter.start.run());
        }
    }

    public void onAnswered(Payer payer) {
        Charge charge = charges.isEmpty() ? null : charges.remove(payer);
        if (charge != null) {
            unload(charge);
            memory.releaseReceived(charge.receivedBytes);
        }
    }

    /** Starts the waiting requests that now fit, and ends those whose time is up. Returns whether there were any. */
    public boolean resume(long nowMs) {
        if (waiting == 0) {
            return false;
        }
        List<Runnable> due = new ArrayList<>();
        queues.forEach((id, queue) -> {
            while (!queue.isEmpty() && queue.element().givesUpAtMs <= nowMs) {
                due.add(queue.remove().giveUp);
            }
            while (mayStart(queue) && grow(queue.element().charge, queue.element().charge.wantedBytes)) {
                due.add(queue.remove().start);
            }
        });
        announceUrgent();
        PriorityQueue<Waiter> participants = mostUrgent(true);
        if (participants != null && memory.takeParticipantOverdraft()) {
            participants.element().charge.hasParticipantOverdraft = true;
            due.add(participants.remove().start);
            announceUrgent();
        }
        PriorityQueue<Waiter> urgent = mostUrgent(false);
        if (urgent != null && overdraw(urgent.element().charge)) {
            due.add(urgent.remove().start);
            announceUrgent();
        }
        queues.values().removeIf(PriorityQueue::isEmpty);
        waiting -= due.size();
        due.forEach(Runnable::run);
        return !due.isEmpty();
    }

    private boolean mayStart(PriorityQueue<Waiter> queue) {
        return !queue.isEmpty() && !isBackedUp(queue.element().charge, queue.element().charge.wantedBytes);
    }

    private void announceUrgent() {
        memory.announce(firstGivesUpAtMs(mostUrgent(false)));
        memory.announceParticipant(firstGivesUpAtMs(mostUrgent(true)));
    }

    private static long firstGivesUpAtMs(@Nullable PriorityQueue<Waiter> queue) {
        return queue == null ? Long.MAX_VALUE : queue.element().givesUpAtMs;
    }

    /** Returns the queue whose first request is next in line for an overdraft. */
    private @Nullable PriorityQueue<Waiter> mostUrgent(boolean onlyParticipants) {
        PriorityQueue<Waiter> urgent = null;
        for (PriorityQueue<Waiter> queue : queues.values()) {
            if (mayStart(queue)
                    && (!onlyParticipants || queue.element().charge.isOfParticipant)
                    && (urgent == null || BY_URGENCY.compare(queue.element(), urgent.element()) < 0)) {
                urgent = queue;
            }
        }
        return urgent;
    }

    /** A write must not wait for the memory that its own reservation has taken. */
    private boolean isBackedUp(Charge charge, long bytes) {
        return (charge.receiver != null || !charge.hasRoom) && isBackedUp(charge.receiver, bytes);
    }

    private boolean isBackedUp(@Nullable NodeId receiver, long bytes) {
        return memory.isBackedUp(receiver, bytes)
                || (receiver != null && bytes > NodeMemory.SMALL_BYTES && isBehind.test(receiver));
    }

    private Charge chargeOf(Payer payer) {
        return charges.computeIfAbsent(payer, _ -> new Charge());
    }

    private boolean grow(Charge charge, long bytes) {
        boolean fits = memory.grow(charge.bytes, bytes);
        charge.bytes = fits ? bytes : charge.bytes;
        return fits;
    }

    private boolean overdraw(Charge charge) {
        if (memory.takeOverdraft()) {
            unload(charge);
            charge.hasOverdraft = true;
        }
        return charge.hasOverdraft;
    }

    private void unload(Charge charge) {
        memory.release(charge.bytes);
        charge.bytes = 0;
        if (charge.hasOverdraft) {
            charge.hasOverdraft = false;
            memory.releaseOverdraft();
        }
        if (charge.hasParticipantOverdraft) {
            charge.hasParticipantOverdraft = false;
            memory.releaseParticipantOverdraft();
        }
    }
}
