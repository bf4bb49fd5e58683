package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.CutAsked;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutOrder.Extent;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.lane.cut.CutResult.Refused;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One cut of a shard, under one epoch: it catches up, and has the shell pin a snapshot.
 *
 * <p>Leaders publish the objects of a round one by one, so a store usually holds parts of transactions. In a cluster
 * with a leader bucket the leader therefore cuts, within one term. It catches up with what earlier terms have
 * published, pauses publication between two rounds, and pins. A round that is decided afterwards proves that no later
 * term has written into the snapshot.
 *
 * <p>A part of a joint cut also closes its shard before the pause (rule T14), and waits for the other shards before and
 * after that. The pause fixes which rounds the snapshot holds, so the shard reopens as soon as the pause begins.
 */
final class Cut {
    /** The longest pause of publication. Writes wait once it has filled the journal. */
    private static final int PAUSE_MS = 2_000;

    private static final int PIN_MS = 10_000;

    private enum Stage {
        CATCHING_UP,
        CAUGHT_UP,
        DRAINING,
        DRAINED,
        PAUSING,
        PINNING,
        CONFIRMING,
        ENDED
    }

    final long id;
    final CatchUp catchUp;

    private final LaneState here;
    private final Leading leading;
    private final CutOrder order;
    private final Leading.@Nullable Publisher publisher;
    private Leading.@Nullable Closing closing;
    private Stage stage = Stage.CATCHING_UP;
    private Extent extent = Extent.WHOLE;
    private long deadlineMs = Long.MAX_VALUE;
    private long wallMs;
    private long horizonMs;
    private ClearMarks marks = ClearMarks.NONE;

    Cut(LaneState here, Leading leading, CutAsked asked, CatchUp catchUp) {
        this.here = here;
        this.leading = leading;
        this.id = asked.id();
        this.order = asked.order();
        this.catchUp = catchUp;
        this.publisher = leading.publisher(order.shard());
    }

    boolean hasEnded() {
        return stage == Stage.ENDED;
    }

    void begin() {
        boolean lacksLeader = (order.isJoint() || here.table().hasLeaderBucket()) && publisher == null;
        if (lacksLeader || !here.votes() || here.hasStopped(order.shard())) {
            onLack();
        }
        if (!hasEnded()) {
            catchUp.next();
        }
    }

    private void onLack() {
        extent = Extent.PARTIAL;
        if (order.least() == Extent.WHOLE) {
            end(Refused.LACKS_REPLICAS);
        }
    }

    /** Moves on as far as it can. Called at each tick, and after each input of the catch-up. */
    void goOn() {
        if (isInterrupted() || here.nowMs() > deadlineMs) {
            end(Refused.INTERRUPTED);
        }
        if (stage == Stage.CATCHING_UP && catchUp.isOver() && !catchUp.hasEnough()) {
            onLack();
        }
        if (stage == Stage.CATCHING_UP && catchUp.isOver()) {
            if (order.isJoint()) {
                await(Stage.CAUGHT_UP);
            } else {
                pause();
            }
        }
        if (closing != null && !closing.holds()) {
            end(Refused.REOPENED);
        }
        if (stage == Stage.DRAINING && Objects.requireNonNull(closing).isDrained()) {
            // Otherwise a shard that pauses late could show a write that has followed one which another shard lacks.
            Objects.requireNonNull(publisher).holdWrites(this::keepsOrderIn);
            await(Stage.DRAINED);
        }
        if (stage == Stage.PAUSING && (publisher == null || publisher.isIdle())) {
            stage = Stage.PINNING;
            wallMs = here.wallMs();
            horizonMs = horizonMs();
            here.emit(new ReplicationEffect.Pin(id, order.shard(), order.slots()));
        }
    }

    private boolean keepsOrderIn(Key key) {
        return order.isExport()
                ? key.baseBucket() == order.exported()
                : here.table().has(Feature.ORDERED_POINTS) && here.settings(key).crossSlot();
    }

    private long horizonMs() {
        return order.isBase() ? Math.max(1, here.horizons.ms(order.shard())) : 0;
    }

    private boolean isInterrupted() {
        return !here.serves() || (publisher != null && !publisher.equals(leading.publisher(order.shard())));
    }

    private void await(Stage reached) {
        stage = reached;
        here.emit(new ReplicationEffect.CutWaits(id));
    }

    void onResumed() {
        // Rule T15: the term or the closing may have ended since the last tick.
        goOn();
        if (stage == Stage.CAUGHT_UP) {
            stage = Stage.DRAINING;
            closing = Objects.requireNonNull(publisher).close(order.closedMs());
        } else if (stage == Stage.DRAINED) {
            pause();
            reopen();
        }
        goOn();
    }

    void onDropped() {
        end(Refused.INTERRUPTED);
    }

    private void reopen() {
        if (closing != null) {
            closing.reopen();
            closing = null;
            Objects.requireNonNull(publisher).releaseWrites();
        }
    }

    private void pause() {
        stage = Stage.PAUSING;
        marks = leading.marks(order.shard());
        deadlineMs = here.nowMs() + (publisher == null ? PIN_MS : Math.max(PAUSE_MS, order.closedMs()));
        if (publisher != null) {
            publisher.pause();
        }
    }

    void onPinned() {
        CutResult taken = new CutResult.Taken(extent, wallMs, marks, horizonMs);
        // Neither horizon need fit a snapshot that was taken while a sweep raised it.
        if (isInterrupted() || horizonMs != horizonMs()) {
            end(Refused.INTERRUPTED);
        } else if (publisher == null) {
            end(taken);
        } else {
            stage = Stage.CONFIRMING;
            deadlineMs = Long.MAX_VALUE;
            publisher.resume();
            leading.flush(order.shard(), time -> end(time.isPresent() ? taken : Refused.INTERRUPTED));
        }
    }

    /** Only the first call counts. */
    void end(CutResult result) {
        if (!hasEnded()) {
            stage = Stage.ENDED;
            reopen();
            if (publisher != null) {
                publisher.resume();
            }
            here.emit(new ReplicationEffect.CutEnded(id, result));
        }
    }
}
