package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.Hlc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The journal and the time of one leader, and the rounds in which it gets them decided (rules 5 and 9). */
final class Rounds {
    private static final int MAX_IN_FLIGHT = 2;

    /** Writes wait beyond these sizes. A program adds up to 1 MiB, so a journal fits a frame. */
    private static final int MAX_SHARD_BYTES = 1 << 20;

    private static final int MAX_LANE_BYTES = 4 << 20;

    /** Replicas drop published objects with the next round. If no write causes one for so long, it is empty. */
    private static final int TRIM_AFTER_MS = 500;

    /** A larger journal is emptied at once, because the replicas keep it in memory. */
    private static final int TRIM_AT_ONCE_BYTES = 64 << 10;

    private final Leader leader;
    private final LaneState here;
    private final Map<Key, StoredObject> unpublished = new LinkedHashMap<>();
    private final ArrayDeque<Journal> inFlight = new ArrayDeque<>(MAX_IN_FLIGHT);
    private final long[] accepted;
    private final Retry retry = new Retry();
    private Journal sent = Journal.NONE;
    private long sentMs;
    private long sentBytes;
    private long sentRecordBytes;
    private long decided;
    private long decidedTime;
    private long time;
    private long timedMs;
    private long bytes;
    private int followers;
    private boolean isWanted;

    Rounds(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
        this.timedMs = here.nowMs();
        this.accepted = new long[leader.row.replicas().size()];
    }

    /** The number of the last round that was proposed. */
    long sent() {
        return sent.round();
    }

    long decided() {
        return decided;
    }

    long decidedTime() {
        return decidedTime;
    }

    /** Whether the node is a replica that has accepted a round of this term, and so has its ring. */
    boolean isFollowedBy(NodeId node) {
        return (followers & leader.majority.of(node)) != 0;
    }

    boolean hasRoom() {
        return bytes <= MAX_SHARD_BYTES && leader.shared.journalBytes <= MAX_LANE_BYTES;
    }

    void reach(long timestamp) {
        if (timestamp > time) {
            time = timestamp;
            timedMs = here.nowMs();
        }
    }

    /**
     * Rule 9: advances the shard's time, and returns it. If a wrong clock has left it ahead, it runs on a little slower
     * than the clock. Were it to stand still, no lock would expire until the clock had caught up.
     */
    long nextTime() {
        time += Hlc.plus(0, here.nowMs() - timedMs) / 16 * 15;
        timedMs = here.nowMs();
        time = Hlc.next(here.wallMs(), Math.max(time, here.horizons.leastHlc(leader.shard)));
        return time;
    }

    /** Asks for another round, and returns its number. */
    long want() {
        isWanted = true;
        leader.becomeDue();
        return sent.round() + 1;
    }

    /** Puts the object into the next round, and returns its number. */
    long add(StoredObject stored) {
        StoredObject former = unpublished.put(stored.key(), stored);
        count(sizeOf(stored) - (former == null ? 0 : sizeOf(former)));
        return want();
    }

    /** Takes a published object out of the journal. Returns false if its key has a newer one there. */
    boolean trim(StoredObject stored) {
        boolean isNewest = unpublished.remove(stored.key(), stored);
        count(isNewest ? -sizeOf(stored) : 0);
        return isNewest;
    }

    private static int sizeOf(StoredObject stored) {
        return stored.key().bytes().length + stored.object().sizeBytes();
    }

    private void count(long more) {
        bytes += more;
        leader.shared.journalBytes += more;
    }

    void proposeIfWanted() {
        if (isWanted && inFlight.size() < MAX_IN_FLIGHT) {
            propose();
        }
    }

    void propose() {
        isWanted = false;
        List<Journal.Ancestor> ancestors = sent.round() == 0 ? leader.election.ancestors() : List.of();
        List<StoredObject> objects = new ArrayList<>(unpublished.values());
        sent = new Journal(leader.term, sent.round() + 1, time, objects, ancestors, leader.completions.forRound());
        sentMs = here.nowMs();
        sentBytes = bytes;
        sentRecordBytes = leader.completions.bytes();
        inFlight.add(sent);
        retry.begin(sentMs, leader.shared.journalBytes + leader.shared.completionBytes);
        leader.send(Majority.ALL, new Propose(here.nextId(), leader.shard, sent));
    }

    void onAccepted(NodeId from, long round) {
        followers |= leader.majority.of(from);
        int holders = leader.majority.advance(accepted, from, round);
        while (!inFlight.isEmpty() && inFlight.element().round() <= round && leader.majority.isEnough(holders)) {
            Journal journal = inFlight.remove();
            List<StoredObject> changed = new ArrayList<>(journal.objects());
            changed.removeIf(stored -> stored.object().highestHlc() <= decidedTime);
            decided = journal.round();
            decidedTime = journal.time();
            leader.completions.onDecided(journal, leader.majority.achieved(holders));
            leader.onDecided(changed, leader.majority.achieved(holders));
            if (isWanted) {
                leader.becomeDue();
            }
        }
    }

    void onTick() {
        boolean hasShrunk = sentBytes > 0 || (!sent.senders().isEmpty() && leader.completions.isEmpty());
        long freedBytes = sentBytes + (leader.completions.isEmpty() ? sentRecordBytes : 0);
        if (hasShrunk && bytes == 0 && (freedBytes > TRIM_AT_ONCE_BYTES || here.nowMs() - sentMs >= TRIM_AFTER_MS)) {
            want();
        }
        // A decided round is repeated too, because a rebuilding replica waits for it (rule 12).
        int lagging = 0;
        for (int place = 0; place < accepted.length; place++) {
            if (accepted[place] < sent.round()
                    && (!inFlight.isEmpty() || here.isLive(leader.row.replicas().get(place)))) {
                lagging |= 1 << place;
            }
        }
        if (lagging != 0 && retry.fires(here.nowMs())) {
            leader.send(lagging, new Propose(here.nextId(), leader.shard, sent));
        }
    }

    void end() {
        count(-bytes);
    }
}
