package dev.kvorum.sim.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The keys as one watching client knows them, through all its connections. Checks each event. */
final class Mirror {
    private final Selection selection;
    private final Histories histories;
    private final Map<Key, KvObject> values = new HashMap<>();

    /** These outlive a reset. */
    private final Map<Key, Long> revisions = new HashMap<>();

    Mirror(Selection selection, Histories histories) {
        this.selection = selection;
        this.histories = histories;
    }

    void onReset() {
        values.clear();
    }

    void onChanged(StoredObject stored) {
        Key key = stored.key();
        long revision = stored.object().highestHlc();
        Violation.unless(!key.isHidden() && selection.contains(key), "L5: %s is not watched", key);
        if (histories.keys().contains(key)) {
            Violation.unless(histories.has(stored) || !histories.areWhole(), "L5: %s was not decided", stored);
            Violation.unless(revision >= revisions.getOrDefault(key, 0L), "L5: a watcher goes back to %s", stored);
        }
        revisions.put(key, revision);
        if (stored.object().newest(0) == null) {
            values.remove(key);
        } else {
            values.put(key, stored.object());
        }
    }

    /**
     * An expired value is not sent, so the one before it stays until the deletion comes. Revisions are compared because
     * the history lacks a state that was replaced within its round; {@link #onChanged} has checked the value itself.
     */
    void onCaughtUp(long connectedUs) {
        for (Key key : histories.areWhole() ? keys() : List.<Key>of()) {
            KvObject value = values.get(key);
            boolean isExplained = value == null
                    ? histories.wasDeadSince(key, connectedUs)
                    : !histories.isOutdated(key, value, connectedUs)
                            && histories.since(key, connectedUs).stream()
                                    .anyMatch(state -> state.highestHlc() <= value.highestHlc() || expires(state));
            Violation.unless(
                    isExplained, "L5: a watcher from %d µs has caught up with %s = %s", connectedUs, key, value);
        }
    }

    private static boolean expires(KvObject state) {
        return state.newest(0) != null && state.newest(Long.MAX_VALUE) == null;
    }

    /** Clients write only short expiries, so in the end no such value is left, unless clocks were ahead then. */
    boolean hasLastState(Key key) {
        KvObject last = histories.since(key, Long.MAX_VALUE).getFirst();
        boolean hasLast = Objects.equals(last, values.get(key));
        return last.newest(Long.MAX_VALUE) == null
                ? !values.containsKey(key) || (hasLast && histories.hasTimeFallen())
                : hasLast;
    }

    List<Key> keys() {
        return histories.keys().stream().filter(selection::contains).toList();
    }
}
