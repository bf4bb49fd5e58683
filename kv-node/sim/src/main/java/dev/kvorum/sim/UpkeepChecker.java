package dev.kvorum.sim;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks two rules of background repair directly, because a breach would harm clients only after further, well-timed
 * faults. A fallback confirms a hint only when the hint is on its disk. And a replica is told to remove a dead key only
 * after it has confirmed that it holds the key's final version.
 */
final class UpkeepChecker {
    private record Confirmed(int replica, DeadKey key) {}

    private final Map<Long, KeepHint> hints = new HashMap<>();
    private final Set<Confirmed> confirmed = new HashSet<>();

    void onSent(Node node, int to, ReplicationMessage message) {
        if (message instanceof KeepHint hint) {
            hints.put(hint.id(), hint);
        } else if (message instanceof HintKept kept) {
            requireKept(node, Objects.requireNonNull(hints.get(kept.id())));
        } else if (message instanceof SweepDone done) {
            done.held().forEach(key -> confirmed.add(new Confirmed(node.index(), key)));
        } else if (message instanceof SweepStep step && step.stage() == SweepStep.Stage.REMOVE) {
            step.keys().forEach(key -> requireConfirmed(to, key));
        }
    }

    private static void requireKept(Node node, KeepHint hint) {
        if (!node.disk().hasHadHint(hint.object())) {
            throw new Violation("I9: " + node + " says that it keeps " + hint + ", which is not on its disk");
        }
    }

    private void requireConfirmed(int replica, DeadKey key) {
        if (!confirmed.contains(new Confirmed(replica, key))) {
            throw new Violation("I7: " + key + " is removed, but node " + replica + " has not confirmed it");
        }
    }
}
