package dev.kvorum.core.removal;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.ReplicationMessage.Sweeping;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Row;
import dev.kvorum.core.shard.Fetching;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.MachineContext;
import dev.kvorum.core.shard.Settling;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Schedules sweeps, the scans that remove a shard's deleted and expired keys from all its replicas. One instance serves
 * a subset of the shards, and sweeps one at a time. A shard is scanned only if it may have a tombstone that is old
 * enough. This node knows that from its last sweep and the writes since; after a start it scans each shard once.
 */
public final class Removal {
    private static final int LOOK_EVERY_MS = 250;
    private static final int FIRST_PATIENCE_MS = 5_000;
    private static final int MOST_PATIENCE_MS = 1_200_000;

    /**
     * Sets the pause between two scans of a shard for tombstones, so that large shards are scanned less often. The
     * pause is 1 ms for this many bytes that the last scan read, which is half a minute per megabyte.
     */
    private static final int BYTES_PER_REST_MS = 32;

    private static final class Shard {
        long firstDeathMs;
        long restsUntilMs;
        int patienceMs = FIRST_PATIENCE_MS;

        @Nullable
        Obstacle lastFailure;

        Shard(long restsUntilMs) {
            this.restsUntilMs = restsUntilMs;
        }
    }

    public final Steps steps;
    private final MachineContext here;
    private final Lane lane;
    private final Settling settling;
    private final TreeMap<Integer, Shard> shards = new TreeMap<>();
    private @Nullable Sweep sweep;
    private long nextLookMs = Long.MIN_VALUE;
    private volatile List<Obstacle> obstacles = List.of();

    public Removal(MachineContext here, LocalObjects objects, Settling settling, Fetching fetching, Lane lane) {
        this.here = here;
        this.lane = lane;
        this.settling = settling;
        this.steps = new Steps(here, objects, settling, fetching, this::answer);
    }

    /**
     * For each shard whose tombstones this node should remove but cannot, the reason. May be called from any thread.
     */
    public List<Obstacle> obstacles() {
        return obstacles;
    }

    public void onStoring(Key key, KvObject object) {
        long deadSinceMs = object.deadSinceMs();
        if (deadSinceMs != Long.MAX_VALUE) {
            Shard shard = shard(here.shardOf(key));
            shard.firstDeathMs = Math.min(shard.firstDeathMs, deadSinceMs);
        }
    }

    private Shard shard(int number) {
        return shards.computeIfAbsent(number, first -> new Shard(here.nowMs() + removeAfterMs()));
    }

    private long removeAfterMs() {
        return here.config.repair().removeAfterMs();
    }

    public void onTick() {
        steps.onTick();
        if (sweep != null) {
            goOn(sweep);
        } else if (here.hasRing() && here.nowMs() >= nextLookMs) {
            nextLookMs = here.nowMs() + LOOK_EVERY_MS;
            look();
        }
    }

    /**
     * Starts to remove old tombstones from the shard that has been due longest. Also records, for the metrics, why
     * other shards with old tombstones are blocked.
     */
    private void look() {
        long horizonMs = here.wallMs() - removeAfterMs();
        List<Obstacle> found = new ArrayList<>();
        int next = -1;
        long restedMs = here.nowMs();
        for (int number = lane.number(); number < here.ring().shards(); number += lane.lanes()) {
            if (leads(number) && shard(number).firstDeathMs <= horizonMs) {
                Shard shard = shard(number);
                Obstacle obstacle = obstacle(number);
                Optional.ofNullable(obstacle == null ? shard.lastFailure : obstacle)
                        .ifPresent(found::add);
                if (obstacle == null && shard.restsUntilMs <= restedMs) {
                    next = number;
                    restedMs = shard.restsUntilMs;
                }
            }
        }
        obstacles = found;
        if (next >= 0) {
            shard(next).firstDeathMs = Long.MAX_VALUE;
            sweep = new Sweep(here, steps, settling, next, horizonMs);
        }
    }

    private boolean leads(int shard) {
        return here.entry(shard).replicas().getFirst().equals(here.self);
    }

    private @Nullable Obstacle obstacle(int shard) {
        Row row = here.table().row(shard);
        if (!here.table().has(Feature.REMOVAL)) {
            return Obstacle.FEATURE_LEVEL;
        }
        if (row.move() != null) {
            return Obstacle.REPLICA_MOVING;
        }
        if (row.complete().size() < row.replicas().size()) {
            return Obstacle.REPLICA_INCOMPLETE;
        }
        for (NodeId replica : row.replicas()) {
            if (!(replica.equals(here.self) ? here.votes() : here.view().isOpenVoting(replica))) {
                return Obstacle.REPLICA_AWAY;
            }
        }
        return null;
    }

    private void goOn(Sweep running) {
        Shard shard = shard(running.shard);
        if (running.isDone()) {
            shard.lastFailure = null;
            shard.patienceMs = Math.max(FIRST_PATIENCE_MS, shard.patienceMs / 4 * 3);
            end(running, running.nextDeathMs);
        } else if (obstacle(running.shard) != null) {
            end(running, 0);
        } else if (running.questionId != 0 && here.nowMs() - running.askedMs > shard.patienceMs) {
            // Double the timeout, or a replica that is slow to fetch missed writes would make every attempt fail.
            shard.patienceMs = Math.min(MOST_PATIENCE_MS, 2 * shard.patienceMs);
            fail(running.questionId, Obstacle.ATTEMPT_FAILED);
        } else {
            running.goOn();
        }
    }

    private void end(Sweep ended, long nextDeathMs) {
        Shard shard = shard(ended.shard);
        shard.firstDeathMs = Math.min(shard.firstDeathMs, nextDeathMs);
        shard.restsUntilMs = here.nowMs() + Math.max(removeAfterMs(), ended.readBytes / BYTES_PER_REST_MS);
        sweep = null;
        nextLookMs = here.nowMs();
    }

    private void fail(long questionId, Obstacle why) {
        if (sweep != null && sweep.questionId == questionId) {
            shard(sweep.shard).lastFailure = why;
            end(sweep, 0);
        }
    }

    /**
     * Aborts the removal of tombstones from a shard whose replicas have changed. The new replicas have not confirmed
     * that they hold those tombstones.
     */
    public void onEntryChanged(int shard) {
        if (sweep != null && sweep.shard == shard) {
            end(sweep, 0);
        }
    }

    public void onScanned(Scanned page) {
        if (sweep != null && sweep.questionId == page.scanId()) {
            sweep.onPage(page);
        }
    }

    public void onScanFailed(long scanId) {
        fail(scanId, Obstacle.ATTEMPT_FAILED);
    }

    public void onNotes(OfNotes answer) {
        if (answer instanceof NotesWritten) {
            steps.onDurable(answer.id());
        } else {
            steps.onFailed(answer.id());
        }
    }

    public void onMessage(NodeId from, Sweeping message) {
        switch (message) {
            case SweepStep step -> steps.begin(from, step);
            case SweepDone done -> {
                if (sweep != null && sweep.questionId == done.id()) {
                    sweep.onDone(from, done);
                }
            }
        }
    }

    public void onRefused(Refused refused) {
        fail(
                refused.id(),
                refused.reason() == Refused.Reason.CLOCK_BEHIND ? Obstacle.CLOCK_BEHIND : Obstacle.ATTEMPT_FAILED);
    }

    private void answer(NodeId leader, ReplicationMessage answer) {
        if (!leader.equals(here.self)) {
            here.send(leader, answer);
        } else if (answer instanceof Refused refused) {
            onRefused(refused);
        } else {
            onMessage(leader, (SweepDone) answer);
        }
    }
}
