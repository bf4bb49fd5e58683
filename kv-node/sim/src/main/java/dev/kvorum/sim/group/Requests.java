package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.ConsensusEffect.Accepted;
import dev.kvorum.core.consensus.ConsensusEffect.Refused;
import dev.kvorum.core.consensus.Refusal;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The requests that clients have sent to one process and that are not answered yet. */
final class Requests {

    /** A callback for the result of a client's request to the Raft group. */
    interface Asker {
        /** The request took effect. {@code state} is the state right after the write, or at the time of the read. */
        void onDone(Registers state);

        /** The request had no effect and never will have one. */
        void onFailed(@Nullable Refusal refusal);
    }

    private record Placed(long term, Asker asker) {}

    private final TreeMap<Long, Asker> asked = new TreeMap<>();
    private final TreeMap<Long, Placed> placed = new TreeMap<>();
    private long lastId;

    /** Adds a request that is about to be sent, and returns the id under which it is sent. */
    long add(Asker asker) {
        asked.put(++lastId, asker);
        return lastId;
    }

    void onAccepted(Accepted accepted) {
        Asker asker = asked.remove(accepted.requestId());
        Position position = accepted.position();
        if (asker != null) {
            placed.put(position.index(), new Placed(position.term(), asker));
        }
    }

    void onRefused(Refused refused) {
        Asker asker = asked.remove(refused.requestId());
        if (asker != null) {
            asker.onFailed(refused.refusal());
        }
    }

    void onReadReady(long requestId, Registers state) {
        Asker asker = asked.remove(requestId);
        if (asker != null) {
            asker.onDone(state);
        }
    }

    void onApplied(Entry entry, Registers state) {
        Placed request = placed.remove(entry.index());
        if (request == null) {
            return;
        }
        if (request.term == entry.term()) {
            request.asker.onDone(state);
        } else {
            request.asker.onFailed(null);
        }
    }

    /**
     * Forgets the writes that wait to be applied, because the node has installed a snapshot in place of their log
     * entries. The node cannot tell whether these writes took effect, so their clients get no answer.
     */
    void forgetWrites() {
        placed.clear();
    }

    void forgetAll() {
        asked.clear();
        placed.clear();
    }
}
