package dev.kvorum.core.leader;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the requests of one leader that were run very often take turns. Writes wait for such a request if they would
 * change what it has read; otherwise a read by rank in a busy queue could need yet another page in each run.
 */
final class Precedence {
    private static final int MAX_RERUNS = 16;

    private final Leader leader;
    private final ArrayDeque<LeaderRequest> waiting = new ArrayDeque<>(0);

    /** The keys that the last run of the current request has asked for. */
    private final Set<Key> seen = new HashSet<>();

    private @Nullable LeaderRequest current;

    Precedence(Leader leader) {
        this.leader = leader;
    }

    void onRunning(LeaderRequest job) {
        if (job == current) {
            seen.clear();
        }
    }

    void onShown(LeaderRequest job, Key key) {
        if (job == current) {
            seen.add(key);
        }
    }

    /** Loads the keys that a run has missed, unless the request must wait for its turn. */
    void load(LeaderRequest job, List<Key> missing) {
        job.reruns++;
        if (job == current) {
            leader.keys.releaseExcept(job, seen);
        } else if (job.reruns > MAX_RERUNS) {
            waiting.add(job);
            leader.becomeDue();
            return;
        }
        job.lacking = missing;
        job.asked = 0;
        leader.keys.holdMore(job);
    }

    /** Returns true if the changes must be discarded; the request is then run again in its turn. */
    boolean defers(LeaderRequest job, Map<Key, KvObject> changed) {
        boolean disturbs = current != null
                && job != current
                && current.reruns > MAX_RERUNS
                && !Collections.disjoint(seen, changed.keySet());
        if (disturbs) {
            waiting.add(job);
        }
        return disturbs;
    }

    void onReleased(LeaderRequest job) {
        if (job == current) {
            current = null;
            seen.clear();
            leader.becomeDue();
        }
    }

    void resume() {
        while (current == null && !waiting.isEmpty()) {
            current = waiting.remove();
            current.refuseIfLate(leader.here.nowMs());
            leader.run(current);
        }
    }

    void onTick() {
        if (!waiting.isEmpty()) {
            waiting.stream().filter(LeaderRequest::isAnswered).forEach(leader.keys::release);
            waiting.removeIf(LeaderRequest::isAnswered);
        }
    }

    void end() {
        waiting.forEach(job -> job.call.routeAnew());
    }
}
