package dev.kvorum.sim.world;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.engine.Dice;
import java.util.TreeMap;

/** All that the authority has decided, as only the simulator knows it, and how long it takes to reach the lanes. */
public final class Decisions {

    private final TreeMap<Long, AuthorityState> states = new TreeMap<>();
    private Decided newest;
    private long mostLagUs;

    Decisions(Decided founded) {
        newest = founded;
        states.put(founded.number(), founded.state());
    }

    void onAgreed(Agreed agreed) {
        if (agreed.after().isFounded()) {
            states.put(agreed.index(), agreed.after());
        }
    }

    /** The newest state that any node has applied. */
    public Decided newest() {
        if (newest.number() < states.lastKey()) {
            AuthorityState state = states.lastEntry().getValue();
            newest = Decided.of(
                    states.lastKey(), state.epoch() == newest.ring().epoch() ? newest.ring() : state.ring(), state);
        }
        return newest;
    }

    /** The lowest R that the bucket has had from this decision on. */
    public int lowestReadSince(Decided decided, int bucket) {
        return states.tailMap(decided.number()).values().stream()
                .mapToInt(later ->
                        later.buckets().get(bucket).read().of(later.charter().factor()))
                .reduce(decided.read(bucket), Math::min);
    }

    /**
     * From now on, a node's lanes get a stored state up to so much later. Raft alone tells most nodes within a
     * millisecond, so that few requests would meet replicas with different rings.
     */
    public void lagBy(long mostUs) {
        mostLagUs = mostUs;
    }

    long lagUs(Dice dice) {
        return dice.between(20L, dice.chance(500) ? mostLagUs : mostLagUs / 50);
    }
}
