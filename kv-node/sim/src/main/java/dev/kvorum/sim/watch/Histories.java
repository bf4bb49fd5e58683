package dev.kvorum.sim.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The decided states of each key of the leader bucket. */
public final class Histories {
    private static final long SOON_MS = 30_000;

    private record State(KvObject object, long decidedUs, long formerRoundTime) {}

    private record Promise(long us, Predicate<KvObject> isKeptBy) {}

    private final World world;
    private final Supplier<List<Key>> promised;
    private final Map<Key, TreeMap<Long, State>> byKey = new HashMap<>();
    private final Map<Key, List<Promise>> promises = new HashMap<>();
    private final Set<StoredObject> replaced = new HashSet<>();
    private final Set<StoredObject> adopted = new HashSet<>();

    /** @param promised gives the keys in use that no accepted loss has touched */
    public Histories(World world, Supplier<List<Key>> promised) {
        this.world = world;
        this.promised = promised;
    }

    public List<Key> keys() {
        return promised.get();
    }

    /**
     * Notes a state of the key.
     *
     * @param formerRoundTime the time of the round before, in the same term; the largest long if unknown
     */
    public void onDecided(Key key, KvObject object, long formerRoundTime) {
        of(key).putIfAbsent(
                        object.highestHlc(), new State(object, world.schedule().nowUs(), formerRoundTime));
    }

    /** A transaction across slots is acknowledged before its states are decided. All later states pass the test. */
    public void onAcknowledged(Key key, Predicate<KvObject> test) {
        promises.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new Promise(world.schedule().nowUs(), test));
    }

    /** Whether the object lacks a transaction that was acknowledged before this virtual time. */
    boolean isOutdated(Key key, KvObject object, long us) {
        return promises.getOrDefault(key, List.of()).stream()
                .anyMatch(one -> one.us < us && !one.isKeptBy.test(object));
    }

    public void onReplacedInRound(Key key, KvObject object) {
        replaced.add(new StoredObject(key, object));
    }

    /** A new leader has adopted the round of this state. A later round may have replaced it before it was decided. */
    public void onAdopted(StoredObject stored) {
        adopted.add(stored);
    }

    private NavigableMap<Long, State> of(Key key) {
        TreeMap<Long, State> states = byKey.computeIfAbsent(key, _ -> new TreeMap<>());
        states.putIfAbsent(0L, new State(KvObject.ABSENT, -1, Long.MAX_VALUE));
        return states;
    }

    /** For each key of these slots, hidden ones included, its states by revision. */
    public SortedMap<Key, NavigableMap<Long, KvObject>> within(SlotRange slots) {
        SortedMap<Key, NavigableMap<Long, KvObject>> all = new TreeMap<>(Key.STORE_ORDER);
        byKey.forEach((key, states) -> {
            if (slots.contains(key.slot())) {
                NavigableMap<Long, KvObject> objects = new TreeMap<>();
                states.forEach((revision, state) -> objects.put(revision, state.object));
                all.put(key, objects);
            }
        });
        return all;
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

    /** How many values of the key have expired before their next state, or have no next state yet. */
    long expiries(Key key) {
        NavigableMap<Long, State> states = of(key);
        Stream<KvObject> undecided = Stream.concat(replaced.stream(), adopted.stream())
                .filter(one -> one.key().equals(key))
                .map(StoredObject::object);
        return Stream.concat(states.values().stream().map(State::object), undecided)
                .distinct()
                .filter(object -> {
                    Long next = states.higherKey(object.highestHlc());
                    return object.newest(0) != null
                            && object.newest(next == null ? Long.MAX_VALUE : Hlc.millis(next)) == null;
                })
                .count();
    }

    /** Whether the key has got this state after that virtual time. */
    boolean isDecidedAfter(Key key, KvObject object, long us) {
        State state = of(key).get(object.highestHlc());
        return state != null && state.decidedUs > us;
    }

    boolean hasTimeFallen() {
        return world.witness().hasTimeFallen();
    }

    /** All TTLs are short. But as in Redis, an expiry that was set before the clocks went back keeps its time. */
    boolean expiresSoon(KvObject object) {
        long soonMs = hasTimeFallen() ? latestClusterMs() + SOON_MS : Long.MAX_VALUE;
        return object.newest(0) != null && object.newest(soonMs) == null;
    }

    private long latestClusterMs() {
        return world.nodes().stream()
                .flatMap(node ->
                        node.machines().stream().map(lane -> lane.clocks().clusterMs(node.nowMs())))
                .reduce(0L, Math::max);
    }

    /** A single replica may show a round that its disk has skipped, before it has stored the objects. */
    boolean areWhole() {
        return world.settings().factor() > 1;
    }

    /** A read may also see a state that a later request of the same round replaces, so that no journal shows it. */
    boolean has(StoredObject stored) {
        long revision = stored.object().highestHlc();
        Map.Entry<Long, State> next = of(stored.key()).ceilingEntry(revision);
        if (next == null) {
            return false;
        }
        State state = next.getValue();
        return next.getKey() == revision
                ? state.object.equals(stored.object())
                : state.formerRoundTime < revision && replaced.contains(stored);
    }

    /** Clocks jump, so a value with an expiry counts as both live and dead. */
    public boolean wasDeadSince(Key key, long us) {
        return since(key, us).stream()
                .anyMatch(object -> object.newest(Long.MAX_VALUE) == null && !isOutdated(key, object, us));
    }

    public boolean wasLiveSince(Key key, long us) {
        return since(key, us).stream().anyMatch(object -> object.newest(0) != null);
    }
}
