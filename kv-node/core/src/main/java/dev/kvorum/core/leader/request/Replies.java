package dev.kvorum.core.leader.request;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Majority;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Holds each reply back until all that its request has written or seen is decided. One that writes nothing also waits
 * until a majority has confirmed the term after it ran (rule 8). For that the leader asks the replicas that were the
 * first to answer last time, and all if these are late.
 */
public final class Replies {

    /** The time that a large reply gets for its round and its way, because a timeout would now lose it. */
    private static final int LARGE_REPLY_MS = 6_000;

    public final ChunkLeases chunks;

    private final Requests requests;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;
    private final ShardTerm term;
    private final long[] confirmed;
    private int chosen = Majority.ALL;
    private long hedgedMs = Long.MIN_VALUE;
    private boolean isWanted;

    public Replies(Requests requests) {
        this.requests = requests;
        this.journal = requests.journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
        this.chunks = new ChunkLeases(leadership);
        this.term = new ShardTerm(leadership.shard, leadership.term);
        this.confirmed = new long[leadership.row.replicas().size()];
    }

    /** Puts a run's accepted changes into the next round. {@code before} knows the keys that are not held. */
    public void commit(LeaderRequest job, Programs.Done done, List<Notice> expired, Function<Key, KvObject> before) {
        job.onRun(done.reply(), expired);
        done.changed()
                .forEach((key, object) ->
                        job.dependOn(journal.change(new StoredObject(key, object), before.apply(key))));
        afterCommit(job);
    }

    /** Answers a request when the next round, which has its changes, is decided. */
    public void afterCommit(LeaderRequest job) {
        if (job.reply().heapBytes() > NodeMemory.SMALL_BYTES && here.table().has(Feature.REPLY_ROOM)) {
            job.prolong(LARGE_REPLY_MS);
        }
        job.onJournaled();
        job.recorder.awaitMajority(leadership.term, job.round());
    }

    /** Answers a request when its round is decided. If the term ends first, the request goes to the next leader. */
    public void afterDecision(LeaderRequest job, Achieved by) {
        if (job.round() <= journal.decided()) {
            job.acknowledge(by);
        } else {
            job.become(RequestState.DECISION);
        }
    }

    public void onDecided(Achieved by) {
        requests.forEach(RequestState.DECISION, job -> afterDecision(job, by));
    }

    /** Answers a request that has written nothing. */
    public void afterConfirmation(LeaderRequest job) {
        if (leavesToForwarder(job)) {
            return;
        }
        journal.hurry(job.round());
        job.awaitConfirmation();
        job.recorder.awaitMajority(leadership.term, 0);
        want();
    }

    /** Saves a round trip where this node and the one that forwarded the request are a majority. */
    private boolean leavesToForwarder(LeaderRequest job) {
        NodeId forwarder = job.forwarder();
        if (forwarder == null
                || !job.reply().notices().isEmpty()
                || job.round() > journal.decided()
                || !journal.isFollowedBy(forwarder)) {
            return false;
        }
        int both = leadership.majority.of(here.self) | leadership.majority.of(forwarder);
        boolean leaves = leadership.majority.isEnough(both) && !journal.isOutbid();
        if (leaves) {
            job.answerUnconfirmed(leadership.majority.achieved(both));
        }
        return leaves;
    }

    private void want() {
        isWanted = true;
        leadership.becomeDue();
    }

    /** Adds this term to the lane's next Confirm for each replica that is to be asked. */
    public void askIfWanted(Map<NodeId, List<ShardTerm>> questions) {
        if (isWanted) {
            isWanted = false;
            for (NodeId replica : toAsk()) {
                questions.computeIfAbsent(replica, first -> new ArrayList<>()).add(term);
            }
        }
    }

    /** A node that has stepped back may be the first to answer once, and late the next time. */
    private List<NodeId> toAsk() {
        List<NodeId> first = leadership.majority.nodes(chosen);
        for (NodeId replica : first) {
            if (here.view().pace(replica) == Pace.STEPPED_BACK) {
                return leadership.row.replicas();
            }
        }
        return first;
    }

    public void onConfirmed(NodeId from, long id) {
        int confirmers = leadership.majority.advance(confirmed, from, id);
        while (requests.has(RequestState.CONFIRMATION)
                && oldestUnconfirmed().ranBefore(id)
                && leadership.majority.isEnough(confirmers)) {
            chosen = confirmers;
            afterDecision(oldestUnconfirmed(), leadership.majority.achieved(confirmers));
        }
    }

    private LeaderRequest oldestUnconfirmed() {
        return requests.first(RequestState.CONFIRMATION);
    }

    public void onTick() {
        chunks.onTick();
        if (requests.has(RequestState.CONFIRMATION)
                && here.nowMs() - Math.max(hedgedMs, oldestUnconfirmed().sinceMs()) >= here.config.hedgeAfterMs()) {
            hedgedMs = here.nowMs();
            chosen = Majority.ALL;
            want();
        }
    }
}
