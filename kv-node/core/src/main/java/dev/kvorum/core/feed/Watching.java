package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Compare;
import dev.kvorum.core.lane.WatchMessage.Compared;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.lane.WatchMessage.FromLeader;
import dev.kvorum.core.lane.WatchMessage.NoStates;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.lane.WatchMessage.ReadStates;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.WatchMessage.ToLeader;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import org.jspecify.annotations.Nullable;

/**
 * Serves watches, scans, counts of keys, expiry events, tracking and {@code WAIT} in one lane: as the door's node, as a
 * leader, and as a replica.
 */
public final class Watching {
    private static final int LOOK_EVERY_MS = 100;

    /** The pace while a subscriber is behind. It is not 0, or one that has stalled would hold up the others. */
    private static final int SLOW_EXPIRIES_PER_SECOND = 500;

    private final LaneState here;
    private final Questions questions;
    private final StateReads reads;
    private final MajorityScans scans;
    private final Feeds feeds;
    private final TrackingLogs logs;
    private final Polls polls;
    private final DueKeys dueKeys;
    private final ReplicaCounts counts;
    private final KeyCounting keys;
    private final ClearedKeys cleared;
    private long nextLookMs = Long.MIN_VALUE;

    public Watching(LaneState here, LocalObjects objects, Leading leading) {
        this.here = here;
        questions = new Questions(here, this::send);
        reads = new StateReads(here, this::send);
        scans = new MajorityScans(here, leading, this::send);
        feeds = new Feeds(here, leading);
        logs = new TrackingLogs(here, leading);
        polls = new Polls(here, leading, feeds, scans, logs);
        dueKeys = new DueKeys(here, leading, scans);
        counts = new ReplicaCounts(here, leading, this::send);
        keys = new KeyCounting(here, objects, leading);
        cleared = new ClearedKeys(here, leading);
        leading.countBy(keys::keys);
        leading.listen(keys);
        leading.listen(feeds);
        leading.listen(logs);
        leading.listen(dueKeys);
        leading.listen(cleared);
    }

    /** The shard that holds all of these slots; -1 if there is none, as after a split that the asker has not seen. */
    static int shardOf(LaneState here, SlotRange slots) {
        int shard = here.hasRing() ? here.ring().shardOf(slots.first()) : -1;
        return shard >= 0 && shard == here.ring().shardOf(slots.end() - 1) ? shard : -1;
    }

    public void onAsked(long requestId, Question question) {
        questions.ask(requestId, question);
    }

    public void onMessage(NodeId from, WatchMessage message) {
        switch (message) {
            case ToLeader(long id, CountReplicas question) ->
                counts.onQuestion(question, answer -> send(from, new FromLeader(id, answer)));
            case ToLeader(long id, CountKeys question) ->
                keys.onQuestion(question, answer -> send(from, new FromLeader(id, answer)));
            case ToLeader(long id, Question question) ->
                polls.onQuestion(question, answer -> send(from, new FromLeader(id, answer)));
            case FromLeader(long id, Answer answer) -> questions.end(id, answer);
            case ReadStates read -> reads.onRead(from, read);
            case States states -> scans.onStates(from, states);
            case Compare compare -> counts.onCompare(from, compare);
            case Compared answer -> counts.onCompared(from, answer);
            case NoStates(long id) -> scans.onRefused(from, id);
        }
    }

    public void onScanned(Scanned page) {
        reads.end(page.scanId(), page);
        keys.onScanned(page);
        cleared.onScanned(page);
    }

    public void onScanFailed(long scanId) {
        reads.end(scanId, null);
        keys.onScanFailed(scanId);
        cleared.onScanFailed(scanId);
    }

    /** Returns whether the answer was for this class. */
    public boolean onNotes(OfNotes answer) {
        return counts.onNotes(answer);
    }

    /** Called for each object that is handed to the disk. The former one is null if it was not looked up. */
    public void onStoring(Key key, @Nullable KvObject former, KvObject object) {
        keys.onStoring(key, former, object);
    }

    public void onStoreFailed() {
        keys.onStoreFailed();
        counts.onStoreFailed();
        cleared.onStoreFailed();
    }

    public void onRingChanged() {
        keys.onRingChanged();
    }

    public void onViewChanged() {
        questions.look();
    }

    public void onTick() {
        if (here.nowMs() >= nextLookMs) {
            nextLookMs = here.nowMs() + LOOK_EVERY_MS;
            questions.look();
            scans.look();
            counts.look();
            keys.look();
            feeds.look();
            logs.look();
            dueKeys.look(SLOW_EXPIRIES_PER_SECOND * LOOK_EVERY_MS / 1_000);
        }
        dueKeys.onTick();
        keys.onTick();
        cleared.onTick();
    }

    /** Called after each input to the lane. */
    public void goOn() {
        dueKeys.goOn();
        cleared.goOn();
    }

    /** Called last in each step of the lane. */
    public void onStepEnding() {
        logs.goOn();
    }

    private void send(NodeId to, WatchMessage message) {
        if (to.equals(here.self)) {
            onMessage(to, message);
        } else {
            here.send(to, message);
        }
    }
}
