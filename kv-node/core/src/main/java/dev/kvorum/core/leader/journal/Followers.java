package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ProposeByReference;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/** Sends a leader's rounds to the replicas, itself included, and repeats them for those that lag (rule 18). */
final class Followers {

    private final Leadership leadership;
    private final Rounds rounds;
    private final LaneState here;
    private final JournalLog log = new JournalLog();
    private final long[] accepted;
    private final Retry retry = new Retry();

    /** The replicas that have accepted a round of this term. */
    private int following;

    /** The replicas that have missed a round, and wait for the whole journal. */
    private int lagging;

    private long sendsWholeAtMs;

    Followers(Leadership leadership, Rounds rounds) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.here = leadership.here;
        this.accepted = new long[leadership.row.replicas().size()];
    }

    /** Whether the node is a replica that has accepted a round of this term, and so has its ring. */
    boolean include(NodeId node) {
        return (following & leadership.majority.of(node)) != 0;
    }

    void propose(Journal whole, Durability durability) {
        log.replace(whole);
        lagging = 0;
        retry.begin(here.nowMs(), leadership.lane.unacknowledgedBytes() + rounds.room.journalBytes());
        sendLast(Majority.ALL, durability);
    }

    void propose(PartialRound part, @Nullable CommitReferences references, Durability durability) {
        log.add(part);
        retry.begin(here.nowMs(), leadership.lane.unacknowledgedBytes() + part.changes().length);
        if (references == null) {
            sendLast(Majority.ALL, durability);
            return;
        }
        int self = leadership.majority.of(here.self);
        sendLast(self, durability);
        var rest = new ProposePart(here.nextId(), leadership.shard, references.rest(), durability);
        leadership.send(~self, new ProposeByReference(rest, references.objects()));
    }

    private void sendLast(int replicas, Durability durability) {
        PartialRound part = log.lastPart();
        long id = here.nextId();
        leadership.send(
                replicas,
                part == null
                        ? new Propose(id, leadership.shard, log.whole(), durability)
                        : new ProposePart(id, leadership.shard, part, durability));
    }

    /** Returns the replicas that have accepted this round or a later one. */
    int onAccepted(NodeId from, long round) {
        following |= leadership.majority.of(from);
        lagging &= ~leadership.majority.of(from);
        return leadership.majority.advance(accepted, from, round);
    }

    void onLagging(NodeId from) {
        lagging |= leadership.majority.of(from);
        sendWholeIfDue();
    }

    /** Each round in flight brings another complaint, and a link that has dropped one message may drop this too. */
    private void sendWholeIfDue() {
        if (lagging != 0 && here.nowMs() >= sendsWholeAtMs) {
            Journal whole = log.whole();
            sendsWholeAtMs = here.nowMs() + Retry.FIRST_MS + 2L * Retry.carryingMs(whole.sizeBytes());

            leadership.send(lagging, new Propose(here.nextId(), leadership.shard, whole));
            lagging = 0;
        }
    }

    void onTick() {
        sendWholeIfDue();
        // A decided round is repeated too, because a rebuilding replica waits for it (rule 12).
        boolean isDecided = rounds.decided() == log.round();
        int behind = 0;
        for (int place = 0; place < accepted.length; place++) {
            if (accepted[place] < log.round()
                    && (!isDecided || here.isLive(leadership.row.replicas().get(place)))) {
                behind |= 1 << place;
            }
        }
        if (behind != 0 && retry.fires(here.nowMs())) {
            sendLast(behind, Durability.FSYNC);
        }
    }
}
