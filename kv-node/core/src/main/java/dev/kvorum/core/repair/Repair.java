package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.Comparing;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashRequest;
import dev.kvorum.core.lane.ReplicationMessage.TreeDigest;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.state.Fetching;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.function.IntPredicate;

/**
 * All repair work of one lane, under one rate limit: copying whole shards, anti-entropy, recomputing the hash tree, and
 * catching up for a backup.
 */
public final class Repair implements Fetching {

    private static final int PROGRESS_EVERY_MS = 250;

    private final LaneState here;
    private final Lane lane;

    private final WriteBacklog staging;
    private final MissingShards missingShards;
    private final Copies copies;
    private final Exports exports;
    private final Rehashes rehashes;
    private final AntiEntropy antiEntropy;
    private final Answers answers;
    private final Cuts cuts;
    private volatile RepairProgress.Comparing comparing = RepairProgress.NONE.comparing();
    private long nextProgressMs = Long.MIN_VALUE;

    public Repair(LaneState here, LocalObjects objects, Replica replica, Leading leading, IntPredicate hasStray) {
        this.here = here;
        this.lane = here.lane;

        staging = new WriteBacklog(here, objects, replica, lane);
        missingShards = new MissingShards(here, objects, staging, leading, hasStray);
        copies = missingShards.copies;
        exports = new Exports(here);
        rehashes = new Rehashes(here, here.throttle);
        antiEntropy = new AntiEntropy(here, objects, lane, rehashes);
        answers = new Answers(here, replica, rehashes);
        cuts = new Cuts(here, objects, leading);
    }

    public WriteBacklog staging() {
        return staging;
    }

    public MissingShards missingShards() {
        return missingShards;
    }

    /** May be called from any thread. The figures of anti-entropy are up to 250 ms old. */
    public RepairProgress progress() {
        return new RepairProgress(copies.progress(), comparing);
    }

    @Override
    public void catchUp(int shard) {
        antiEntropy.catchUp(shard);
    }

    @Override
    public boolean isCatchingUp(int shard) {
        return antiEntropy.isCatchingUp(shard);
    }

    @Override
    public boolean takeLackOfRoom(int shard) {
        return antiEntropy.takeLackOfRoom(shard);
    }

    @Override
    public void forgetAnswers(int shard) {
        antiEntropy.forgetAnswers(shard);
        cuts.tell(catchUp -> catchUp.forgetAnswers(shard));
    }

    public void onHintsDropped(int shard) {
        if (here.table().hasShard(shard) && lane.owns(shard) && !isCatchingUp(shard)) {
            catchUp(shard);
        }
    }

    public void onNotes(OfNotes answer) {
        copies.onNotes(answer);
    }

    public void onStream(StreamInput news) {
        switch (news) {
            case StreamInput.Asked asked -> exports.onAsked(asked);
            case StreamInput.Exported(long id) -> exports.onExported(id);
            case StreamInput.Pulled files -> copies.tell(Pulling.class, files.id(), step -> step.onPulled(files));
            case StreamInput.Ingested(long id) -> {
                staging.onStreamEnded(id);
                copies.tell(Pulling.class, id, Pulling::onIngested);
            }
            case StreamInput.Failed(long id, StreamInput.Cause cause) -> {
                exports.onFailed(id);
                staging.onStreamEnded(id);
                copies.tell(Pulling.class, id, step -> step.onFailed(cause));
            }
        }
    }

    public void onWork(ReplicationInput.ForRepair work) {
        switch (work) {
            case ReplicationInput.CheckAsked() -> onCheckAsked();
            case ReplicationInput.CutAsked asked -> cuts.onAsked(asked);
            case ReplicationInput.Pinned(long id, int shard) -> cuts.tell(id, shard, Cut::onPinned);
            case ReplicationInput.CutResumed(long id, int shard) -> cuts.tell(id, shard, Cut::onResumed);
            case ReplicationInput.CutDropped(long id, int shard) -> cuts.tell(id, shard, Cut::onDropped);
        }
    }

    public void onTick() {
        if (!here.hasRing()) {
            return;
        }
        staging.goOn();
        cuts.tell(CatchUp::onTick);
        copies.onTick();
        missingShards.report();
        antiEntropy.onTick();
        rehashes.onTick();
        if (here.nowMs() >= nextProgressMs) {
            showProgress();
        }
    }

    private void showProgress() {
        nextProgressMs = here.nowMs() + PROGRESS_EVERY_MS;
        comparing = antiEntropy.progress();
    }

    private void onCheckAsked() {
        for (int shard = lane.number(); here.hasRing() && shard < here.ring().shards(); shard += lane.lanes()) {
            rehashes.add(SlotRange.of(here.ring(), shard));
        }
        showProgress();
    }

    public void onEntryChanged(int shard) {
        staging.onEntryChanged(shard);
        missingShards.onEntryChanged(shard);
        antiEntropy.onEntryChanged(shard);
        cuts.interrupt(shard);
    }

    public void onMessage(NodeId from, Comparing message) {
        switch (message) {
            case TreeDigest digest -> antiEntropy.onDigest(from, digest);
            case HashRequest request -> answers.onHashRequest(from, request);
            case HashAnswer answer -> {
                antiEntropy.onHashAnswer(answer);
                cuts.tell(catchUp -> catchUp.onHashAnswer(answer));
            }
            case CopyHashRequest request -> answers.onCopyHashRequest(from, request);
            case CopyHashAnswer answer -> {
                copies.tell(Matching.class, answer.id(), step -> step.onAnswer(from, answer));
                cuts.tell(catchUp -> catchUp.onVouched(answer.id()));
            }
            case FetchRequest request -> answers.onFetchRequest(from, request);
            case FetchAnswer answer -> {
                antiEntropy.onFetchAnswer(answer);
                copies.onAnswer(from, answer);
                cuts.tell(catchUp -> catchUp.onFetchAnswer(answer));
            }
        }
    }

    public void onHashesRead(HashesRead read) {
        answers.onHashesRead(read);
        antiEntropy.onHashesRead(read);
        copies.tell(Matching.class, read.id(), step -> step.onOwnHashes(read.hashes()));
        cuts.tell(catchUp -> catchUp.onHashesRead(read));
    }

    public void onScanned(Scanned page) {
        answers.onScanned(page);
        antiEntropy.onScanned(page);
        copies.tell(Paging.class, page.scanId(), step -> step.onOwnPage(page));
        cuts.tell(catchUp -> catchUp.onScanned(page));
    }

    public void onRehashed(Rehashed done) {
        rehashes.onDone(done);
    }

    public void onFetchedMerged(long id) {
        antiEntropy.onMerged(id);
        cuts.tell(catchUp -> catchUp.onMerged(id));
    }

    /**
     * Called when another replica refused the request with this id, or the local store failed it. Ids that do not
     * belong to repair are ignored.
     */
    public void onFailed(long id) {
        answers.onScanFailed(id);
        rehashes.onFailed(id);
        missingShards.onFailed(id);
        antiEntropy.onFailed(id);
        cuts.tell(catchUp -> catchUp.onFailed(id));
    }
}
