package dev.kvorum.sim.control;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What clients know of when their keys have had a value. Each key has one client, and one write at a time. */
final class KeyLives {

    /** By so much a shard's time may differ from the true one. */
    private static final long CLOCKS_US = 100_000;

    static final long DELETED = 0;
    static final long NEVER = Long.MAX_VALUE / 2;

    /** The state that one write gives its key. */
    static final class State {
        private final long sentUs;
        private final long ttlUs;
        private long answeredUs = NEVER;
        private long replacedUs = NEVER;

        private State(long sentUs, long ttlUs) {
            this.sentUs = sentUs;
            this.ttlUs = ttlUs;
        }
    }

    /** A client's attempts to clear some slots of a database, or of all that the number covers. */
    static final class Clearing {
        private final int bucket;
        private final SlotRange slots;
        private final long sentUs;
        long answeredUs = NEVER;

        /** From this time on it has no effect, although its outcome is unknown. */
        long overUs = NEVER;

        private Clearing(int bucket, SlotRange slots, long sentUs) {
            this.bucket = bucket;
            this.slots = slots;
            this.sentUs = sentUs;
        }
    }

    private final TreeMap<Key, List<State>> states = new TreeMap<>();
    private final List<Clearing> clearings = new ArrayList<>();

    Clearing onClearing(int bucket, SlotRange slots, long nowUs) {
        clearings.add(new Clearing(bucket, slots, nowUs));
        return clearings.getLast();
    }

    void forget(Clearing clearing) {
        clearings.remove(clearing);
    }

    /** Whether a write that was answered at the first time was surely cleared before the second. */
    boolean isCleared(Key key, long answeredUs, long beforeUs) {
        return clearingsOf(key).anyMatch(clearing -> clearing.sentUs > answeredUs && clearing.answeredUs < beforeUs);
    }

    /** Whether a write that was sent at this time may have been cleared. */
    boolean mayBeCleared(Key key, long sentUs) {
        return clearingsOf(key).anyMatch(clearing -> Math.min(clearing.answeredUs, clearing.overUs) >= sentUs);
    }

    private Stream<Clearing> clearingsOf(Key key) {
        return clearings.reversed().stream()
                .filter(clearing -> Key.covers(clearing.bucket, key.bucket()) && clearing.slots.contains(key.slot()));
    }

    /** @param ttlUs may be {@link #DELETED} or {@link #NEVER} */
    void onSent(Key key, long ttlUs, long nowUs) {
        states.computeIfAbsent(key, _ -> new ArrayList<>(List.of(new State(0, DELETED))))
                .add(new State(nowUs, ttlUs));
    }

    void onAcknowledged(Key key, long nowUs) {
        List<State> all = of(key);
        all.getLast().answeredUs = nowUs;
        all.get(all.size() - 2).replacedUs = nowUs;
    }

    void onNotApplied(Key key) {
        of(key).removeLast();
    }

    Stream<Key> keys() {
        return states.keySet().stream();
    }

    /** Whether the key may have had a value at some moment since this time. */
    boolean mayBeLive(Key key, long sinceUs) {
        return since(key, sinceUs)
                .filter(state -> !isCleared(key, state.answeredUs, sinceUs))
                .anyMatch(state -> state.ttlUs != DELETED && state.answeredUs + CLOCKS_US - sinceUs > -state.ttlUs);
    }

    /** Whether it has had one during all this time. */
    boolean mustBeLive(Key key, long sinceUs, long nowUs) {
        return since(key, sinceUs)
                .allMatch(state -> state.sentUs + state.ttlUs > nowUs + CLOCKS_US && !mayBeCleared(key, state.sentUs));
    }

    private Stream<State> since(Key key, long us) {
        return of(key).stream().filter(state -> state.replacedUs >= us);
    }

    private List<State> of(Key key) {
        return states.getOrDefault(key, List.of());
    }
}
