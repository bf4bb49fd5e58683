package dev.kvorum.sim.watch;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber to the event {@code expired} of the leader bucket, which all lanes reach at once (L8). A leader that
 * fails takes the events of its last rounds along. So this checks that every expired value is deleted by a leader, and
 * that none has two events.
 */
public final class ExpirySubscriber implements Audience {
    private static final long STEP_US = 50_000;

    private final World world;
    private final Histories histories;
    private final Map<Key, Integer> events = new HashMap<>();
    private final Set<StoredObject> swept = new HashSet<>();
    private long subscribedUs = Long.MAX_VALUE;

    public ExpirySubscriber(World world, Histories histories) {
        this.world = world;
        this.histories = histories;
    }

    public void subscribe() {
        subscribedUs = Math.min(subscribedUs, world.schedule().nowUs());
    }

    @Override
    public long receivers(int bucket, byte[] channel) {
        return 0;
    }

    @Override
    public boolean wantsEvents() {
        return subscribedUs != Long.MAX_VALUE;
    }

    @Override
    public boolean wantsExpiries(int bucket) {
        return wantsEvents() && bucket == world.leaderBucket();
    }

    @Override
    public void hear(int bucket, List<Notice> notices, Notice.@Nullable Cause cause) {
        for (Notice notice : notices) {
            if (notice instanceof Notice.Event event && event.group() == 'x') {
                events.merge(event.key(), 1, Integer::sum);
            }
        }
    }

    /** A sweep may have chosen a value before the subscription, but not one that was written afterwards. */
    public void onRemove(Key key, KvObject object) {
        if (!key.isHidden() && object.newest(0) != null) {
            Violation.unless(
                    !histories.isDecidedAfter(key, object, subscribedUs),
                    "L8: a sweep removes %s = %s without its event",
                    key,
                    object);
            swept.add(new StoredObject(key, object));
        }
    }

    /** Called after the faults, while no client reads. */
    public void awaitDeletions(Patience patience) {
        for (Key key : wantsEvents() && histories.areWhole() ? histories.keys() : List.<Key>of()) {
            patience.until("the expired value of " + key + " is deleted (L8)", STEP_US, () -> {
                KvObject last = histories.since(key, Long.MAX_VALUE).getFirst();
                return !histories.expiresSoon(last) || swept.contains(new StoredObject(key, last));
            });
        }
    }

    public void checkEvents() {
        for (Key key : histories.areWhole() ? histories.keys() : List.<Key>of()) {
            int heard = events.getOrDefault(key, 0);
            Violation.unless(
                    heard <= histories.expiries(key), "L8: %s has %d events, but expired less often", key, heard);
        }
    }
}
