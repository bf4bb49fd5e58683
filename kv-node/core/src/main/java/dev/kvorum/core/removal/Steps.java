package dev.kvorum.core.removal;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.Fetching;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Sweeper;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One replica's part in removing a shard's tombstones that are older than the horizon. The shard's first replica leads
 * all replicas through three stages ({@link Sweep}). A replica reports a stage as done only when its requests in
 * progress have ended, so that a slow read cannot restore a deleted value by read repair.
 *
 * <ol>
 *   <li>Confirm: the replica reports which of the tombstones it holds durably. From now on it gives new writes
 *       timestamps after the horizon.
 *   <li>Fence: no replica has the deleted values any more, but late messages and hints may. The replica fetches the
 *       writes that it has missed, and from then on refuses unknown values from before the horizon.
 *   <li>Remove: the replica deletes the tombstones of keys that were not written again.
 * </ol>
 */
public final class Steps {
    /** Delivers this replica's answer to the replica that leads the sweep, which may be this node. */
    interface Answers {
        void answer(NodeId leader, ReplicationMessage answer);
    }

    private static final class Step {
        final long id;
        final NodeId leader;
        final SweepStep asked;
        final List<DeadKey> held = new ArrayList<>();
        int unfinished;
        boolean awaitsCatchUp;
        Settling.@Nullable Round earlierWork;

        Step(long id, NodeId leader, SweepStep asked) {
            this.id = id;
            this.leader = leader;
            this.asked = asked;
        }
    }

    private final LaneState here;
    private final LocalObjects objects;
    private final Settling settling;
    private final Fetching fetching;
    private final Answers answers;
    private final LongMap<Step> steps = new LongMap<>();

    Steps(LaneState here, LocalObjects objects, Settling settling, Fetching fetching, Answers answers) {
        this.here = here;
        this.objects = objects;
        this.settling = settling;
        this.fetching = fetching;
        this.answers = answers;
    }

    void begin(NodeId leader, SweepStep asked, long journalTime) {
        steps.inOrder().stream()
                .filter(former -> former.asked.shard() == asked.shard())
                .forEach(former -> steps.remove(former.id));
        Step step = new Step(here.nextId(), leader, asked);
        if (!mayGoOn(asked)) {
            refuse(step, Refused.Reason.NOT_COMPLETE);
        } else if (here.disks.isExhausted()) {
            refuse(step, Refused.Reason.STORAGE_FULL);
        } else if (!here.clocks.isSure()
                || !here.horizons.hasPassed(asked.shard(), journalTime, here.wallMs(), asked.horizonMs())) {
            refuse(step, Refused.Reason.CLOCK_BEHIND);
        } else {
            steps.put(step.id, step);
            start(step, asked.shard());
        }
    }

    private boolean mayGoOn(SweepStep asked) {
        return here.votes()
                && here.table().hasShard(asked.shard())
                && here.entry(asked.shard()).epoch() == asked.epoch()
                && here.isComplete(asked.shard());
    }

    private void start(Step step, int shard) {
        here.horizons.announce(shard, step.asked.horizonMs());
        step.awaitsCatchUp = step.asked.stage() == SweepStep.Stage.FENCE;
        if (step.awaitsCatchUp && step.asked.horizonMs() > here.horizons.ms(shard)) {
            fetching.catchUp(shard);
        }
        step.unfinished = step.asked.keys().size();
        step.asked.keys().forEach(dead -> objects.modify(new Sweeper(dead.key(), dead.digest(), step.id)));
    }

    public void onTurn(Sweeper turn, KvObject object) {
        Step step = steps.get(turn.stepId());
        boolean removes = step != null && step.asked.stage() == SweepStep.Stage.REMOVE;
        boolean isSame = object.digest() == turn.digest();
        var count = new AfterStore.CountSwept(turn.stepId());
        if (step == null || !isSame || !mayGoOn(step.asked)) {
            onDurable(turn.stepId());
        } else if (removes) {
            objects.store(turn.key(), object, KvObject.ABSENT, Durability.FSYNC, count);
            here.trace(Event.KEY_REMOVED, step.asked.shard());
            if (step.leader.equals(here.self) && !turn.key().isHidden() && object.hasExpired(here.wallMs())) {
                here.trace(Event.KEY_EXPIRED, step.asked.shard());
            }
        } else if (!object.live(here.wallMs()).isEmpty()) {
            // The leader's clock is wrong. A horizon that is far ahead already keeps begin() from noticing that.
            onDurable(turn.stepId());
        } else {
            step.held.add(new DeadKey(turn.key(), turn.digest()));
            objects.whenDurable(turn.key(), object, Durability.FSYNC, count);
        }
        objects.finish(turn.key());
    }

    public void onTurnFailed(Sweeper turn) {
        objects.finish(turn.key());
        onFailed(turn.stepId());
    }

    public void onDurable(long stepId) {
        Step step = steps.get(stepId);
        if (step != null) {
            step.unfinished--;
        }
    }

    public void onFailed(long stepId) {
        Step step = steps.get(stepId);
        if (step != null) {
            refuse(step, Refused.Reason.STORE_FAILED);
        }
    }

    void onTick() {
        if (steps.size() > 0) {
            steps.inOrder().forEach(this::goOn);
        }
    }

    private void goOn(Step step) {
        int shard = step.asked.shard();
        if (!mayGoOn(step.asked)) {
            refuse(step, Refused.Reason.NOT_COMPLETE);
        } else if (step.awaitsCatchUp) {
            fenceIfCaughtUp(step, shard);
        } else if (step.unfinished == 0) {
            step.earlierWork = step.earlierWork == null ? settling.watch(shard) : step.earlierWork;
            if (settling.isOver(step.earlierWork)) {
                steps.remove(step.id);
                answers.answer(step.leader, new SweepDone(step.asked.id(), step.held));
            }
        }
    }

    private void fenceIfCaughtUp(Step step, int shard) {
        if (fetching.takeLackOfRoom(shard)) {
            refuse(step, Refused.Reason.STORAGE_FULL);
        } else if (!fetching.isCatchingUp(shard)) {
            step.awaitsCatchUp = false;
            step.unfinished++;
            fetching.forgetAnswers(shard);
            here.emit(new ReplicationEffect.WriteNotes(
                    step.id, List.of(here.horizons.raise(shard, step.asked.horizonMs()))));
        }
    }

    private void refuse(Step step, Refused.Reason reason) {
        steps.remove(step.id);
        answers.answer(step.leader, new Refused(step.asked.id(), reason, null));
    }
}
