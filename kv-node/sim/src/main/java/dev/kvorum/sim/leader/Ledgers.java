package dev.kvorum.sim.leader;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The slots that clients use. Nothing is promised across an accepted loss, so that closes a slot's history, and the
 * clients go on in a slot that was never used.
 */
final class Ledgers {
    private record Open(Ledger ledger, long sinceUs) {}

    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final int wanted;
    private final List<Open> open = new ArrayList<>();
    private int opened;

    Ledgers(World world, ToLongFunction<Key> excusedUntilUs, int wanted) {
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.wanted = wanted;
    }

    List<Ledger> open() {
        List<Ledger> ledgers = new ArrayList<>(open.size());
        for (var each = open.iterator(); each.hasNext(); ) {
            Open one = each.next();
            if (excusedUntilUs(one.ledger().keys) > one.sinceUs()) {
                each.remove();
                one.ledger().close();
            } else {
                ledgers.add(one.ledger());
            }
        }
        return ledgers;
    }

    /** Opens another slot if too few are open, unless an accepted loss of its shard is still under way. */
    List<Ledger> replenished() {
        long nowUs = world.schedule().nowUs();
        if (open().size() < wanted && excusedUntilUs(fresh()) <= nowUs) {
            open.add(new Open(new Ledger(fresh(), world.settings().factor() / 2 + 1, world.witness()), nowUs));
            opened++;
        }
        return open();
    }

    /** Whether the key's shard has ever had an accepted loss. */
    boolean isExcused(Key key) {
        return excusedUntilUs.applyAsLong(key) > 0;
    }

    private long excusedUntilUs(List<Key> keys) {
        return Math.max(excusedUntilUs.applyAsLong(keys.get(0)), excusedUntilUs.applyAsLong(keys.get(1)));
    }

    /** With {@code crossSlot}, two of three ledgers have their second register in another slot. */
    private List<Key> fresh() {
        Key first = fresh("a");
        boolean spans = world.isCrossSlot() && opened % 3 != 2;
        return List.of(
                first,
                spans ? first.beside(("far-" + opened).getBytes(StandardCharsets.UTF_8)) : fresh("b"),
                fresh("n"));
    }

    /** Shares its slot with a key of the quorum bucket, if the run has anti-entropy to make whole slots equal. */
    private Key fresh(String name) {
        String tag = world.healing().has(Feature.ANTI_ENTROPY) ? "{key-" : "{led-";
        return new Key(world.leaderBucket(), (tag + opened + "}" + name).getBytes(StandardCharsets.UTF_8));
    }
}
