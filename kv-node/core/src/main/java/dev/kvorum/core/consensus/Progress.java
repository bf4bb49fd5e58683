package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of one other replica (Raft dissertation 3.5, 10.2.2). At first, and after a mismatch or a
 * timeout, the leader probes: it sends one append message at a time until the logs agree at some index. Then it
 * streams: it sends several messages without waiting for the answers. A replica that needs entries which the leader's
 * log no longer has gets a snapshot.
 */
final class Progress {

    final ReplicaId id;

    /** Up to this index the other replica durably holds the same log as the leader. */
    long match;

    /** The index of the next entry to send to the other replica. */
    long next;

    boolean streams;
    long heardMs;
    long sentMs;

    /**
     * The highest round number that this follower has echoed in a heartbeat reply. The leader numbers its batches of
     * linearizable reads, and serves a batch once a majority has echoed its number.
     */
    long round;

    /** The snapshot that is being sent to the other replica; null when there is none. */
    @Nullable
    Transfer transfer;

    private final ArrayDeque<Long> unanswered = new ArrayDeque<>();

    Progress(ReplicaId id, long next, long nowMs) {
        this.id = id;
        this.next = next;
        heardMs = nowMs;
    }

    boolean maySend(int mostInFlight) {
        return unanswered.size() < (streams ? mostInFlight : 1);
    }

    /** A late answer to an earlier message ends a probe too, and leaves a gap below {@link #next}. */
    boolean awaits() {
        return !unanswered.isEmpty() || (streams && next > match + 1);
    }

    /** Called when an append message with the entries up to {@code lastIndex} was sent. */
    void onSent(long nowMs, long lastIndex) {
        unanswered.add(lastIndex);
        sentMs = nowMs;
        if (streams) {
            next = lastIndex + 1;
        }
    }

    void onAppended(long nowMs, long index) {
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
        if (streams) {
            unanswered.removeIf(sent -> sent <= index);
        } else {
            unanswered.clear();
        }
        streams = true;
        sentMs = nowMs;
    }

    /** Goes back to sending one append message at a time, from this index on. */
    void probe(long from) {
        streams = false;
        unanswered.clear();
        next = Math.max(from, match + 1);
    }

    void describe(WireWriter out) {
        id.write(out);
        out.putVar(match).putVar(next).putByte(streams ? 1 : 0).putVar(round).putList(unanswered, out::putVar);
        Transfer sent = transfer;
        out.putVar(sent == null ? 0 : 1 + sent.offset);
    }
}
