package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The seed nodes, which are all other nodes of the cluster's ring. This node contacts them to join the cluster, and
 * later to reconnect with those that it considers dead or has never heard from.
 */
final class Seeds {

    private final List<Seed> order;
    private final Roster roster;
    private int next;

    Seeds(List<Seed> seeds, Roster roster, RandomGenerator random) {
        order = new ArrayList<>(seeds);
        Collections.shuffle(order, random);
        this.roster = roster;
    }

    /** Replaces the list of seed nodes. Seeds that remain keep their order, and new ones go to the end. */
    void become(List<Seed> seeds) {
        Set<Seed> added = new LinkedHashSet<>(seeds);
        order.retainAll(added);
        order.forEach(added::remove);
        order.addAll(added);
        next = 0;
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    int count() {
        return order.size();
    }

    /**
     * The next seed node to contact: one that this node has never heard of or considers dead. Null when there is none.
     */
    @Nullable
    Seed nextMissing() {
        for (int tried = 0; tried < order.size(); tried++) {
            Seed seed = order.get(next);
            next = (next + 1) % order.size();
            Peer peer = roster.find(seed.id());
            if (peer == null || peer.state == MemberState.DEAD) {
                return seed;
            }
        }
        return null;
    }
}
