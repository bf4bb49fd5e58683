package dev.kvorum.sim.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The decided states of each key of the leader bucket. */
public final class Histories {
    private record State(KvObject object, long decidedUs) {}

    private final World world;
    private final Supplier<List<Key>> promised;
    private final Map<Key, TreeMap<Long, State>> byKey = new HashMap<>();

    /** @param promised gives the keys in use that no accepted loss has touched */
    public Histories(World world, Supplier<List<Key>> promised) {
        this.world = world;
        this.promised = promised;
    }

    public List<Key> keys() {
        return promised.get();
    }

    public void onDecided(Key key, KvObject object) {
        of(key).putIfAbsent(
                        object.highestHlc(), new State(object, world.schedule().nowUs()));
    }

    private NavigableMap<Long, State> of(Key key) {
        TreeMap<Long, State> states = byKey.computeIfAbsent(key, _ -> new TreeMap<>());
        states.putIfAbsent(0L, new State(KvObject.ABSENT, -1));
        return states;
    }

    /** The states that the key has had since this virtual time, the last one first. */
    List<KvObject> since(Key key, long us) {
        List<KvObject> states = new ArrayList<>();
        for (State state : of(key).descendingMap().values()) {
            states.add(state.object);
            if (state.decidedUs < us) {
                break;
            }
        }
        return states;
    }

    /** A single replica may show a round that its disk has skipped, before it has stored the objects. */
    boolean areWhole() {
        return world.settings().factor() > 1;
    }

    boolean has(StoredObject stored) {
        State state = of(stored.key()).get(stored.object().highestHlc());
        return state != null && state.object.equals(stored.object());
    }

    /** Clocks jump, so a value with an expiry counts as both live and dead. */
    public boolean wasDeadSince(Key key, long us) {
        return since(key, us).stream().anyMatch(object -> object.newest(Long.MAX_VALUE) == null);
    }

    public boolean wasLiveSince(Key key, long us) {
        return since(key, us).stream().anyMatch(object -> object.newest(0) != null);
    }
}
