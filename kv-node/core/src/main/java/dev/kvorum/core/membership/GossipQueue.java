package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MembershipCodec;
import dev.kvorum.core.membership.packet.Rumour;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The rumours that this node still has to spread by gossip, at most one per member. Those sent least often go first,
 * and among these the newest. Each is sent a limited number of times.
 */
final class GossipQueue {

    private record Entry(Rumour rumour, int sizeBytes, int told, long serial) {
        Entry toldAgain() {
            return new Entry(rumour, sizeBytes, told + 1, serial);
        }
    }

    private final TreeMap<NodeId, Entry> bySubject = new TreeMap<>();
    private final TreeSet<Entry> order = new TreeSet<>(Comparator.comparingInt(Entry::told)
            .thenComparing(Comparator.comparingLong(Entry::serial).reversed()));
    private long nextSerial;

    boolean isEmpty() {
        return order.isEmpty();
    }

    boolean tellsOf(NodeId subject) {
        return bySubject.containsKey(subject);
    }

    /** Queues a rumour, replacing any earlier one about the same member. */
    void add(Rumour rumour) {
        remove(rumour.subject());
        put(new Entry(rumour, MembershipCodec.sizeBytes(rumour), 0, nextSerial++));
    }

    void remove(NodeId subject) {
        Entry entry = bySubject.remove(subject);
        if (entry != null) {
            order.remove(entry);
        }
    }

    /**
     * Selects the rumours for one packet, as many as fit into {@code budgetBytes}. Each selected rumour counts as sent
     * once more, and leaves the queue after {@code mostTimes} sends.
     *
     * @param receiver is not sent the rumour about itself, but that rumour still counts as sent. Otherwise, in a
     *     cluster of two, the rumour about the only other node would never leave the queue
     */
    List<Rumour> take(int budgetBytes, int mostTimes, NodeId receiver) {
        List<Entry> taken = new ArrayList<>();
        int left = budgetBytes;
        for (Entry entry : order) {
            if (entry.sizeBytes <= left) {
                taken.add(entry);
                left -= entry.sizeBytes;
            }
        }
        taken.forEach(entry -> retell(entry, mostTimes));
        return taken.stream()
                .map(Entry::rumour)
                .filter(rumour -> !rumour.subject().equals(receiver))
                .toList();
    }

    private void retell(Entry entry, int mostTimes) {
        remove(entry.rumour.subject());
        if (entry.told + 1 < mostTimes) {
            put(entry.toldAgain());
        }
    }

    private void put(Entry entry) {
        bySubject.put(entry.rumour.subject(), entry);
        order.add(entry);
    }
}
