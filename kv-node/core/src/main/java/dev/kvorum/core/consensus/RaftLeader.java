package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.Accepted;
import dev.kvorum.core.consensus.ConsensusEffect.Refused;
import dev.kvorum.core.consensus.ConsensusInput.Change;
import dev.kvorum.core.consensus.ConsensusInput.ChunkLoaded;
import dev.kvorum.core.consensus.ConsensusInput.HandOver;
import dev.kvorum.core.consensus.ConsensusInput.Propose;
import dev.kvorum.core.consensus.ConsensusInput.Read;
import dev.kvorum.core.consensus.ConsensusInput.Request;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ConfigurationChange;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Append;
import dev.kvorum.core.consensus.packet.ConsensusMessage.ChunkTaken;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Heartbeat;
import dev.kvorum.core.consensus.packet.ConsensusMessage.HeartbeatReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Mismatch;
import dev.kvorum.core.consensus.packet.ConsensusMessage.StandNow;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica that exists only while it is the leader. It replicates the log, decides what is committed (Raft
 * dissertation 3.5, 3.6.2), and checks whether a majority still answers (dissertation 6.2).
 */
final class RaftLeader {

    final ReadIndex reads;
    final Transfers transfers;
    final RaftRequests requests = new RaftRequests();

    private final ReplicaState own;
    private final TreeMap<ReplicaId, Progress> others = new TreeMap<>();
    private long beatMs;

    RaftLeader(long nowMs, ReplicaState own, long lastTransferId) {
        this.own = own;
        reads = new ReadIndex(own);
        transfers = new Transfers(own, lastTransferId);
        beatMs = nowMs;
        meetOthers(nowMs);
    }

    @Nullable
    Progress progress(ReplicaId id) {
        return others.get(id);
    }

    // ---- entries

    /**
     * Appends an entry of this term to the leader's log, and sends it to each follower that can take more entries now.
     */
    Position append(long nowMs, Entry.Kind kind, byte[] payload, Consumer<? super ConsensusEffect> out) {
        Entry entry = Entry.of(new Position(own.log.lastIndex() + 1, own.term()), kind, payload);
        own.append(List.of(entry), out);
        if (kind == Entry.Kind.CONFIGURATION) {
            meetOthers(nowMs);
            dropOthers(out);
        }
        others.values().forEach(to -> replicate(nowMs, to, out));
        return entry.position();
    }

    private void meetOthers(long nowMs) {
        for (ReplicaId id : own.configuration().all()) {
            if (!id.equals(own.id)) {
                others.computeIfAbsent(id, other -> new Progress(other, own.log.lastIndex() + 1, nowMs));
            }
        }
    }

    private void dropOthers(Consumer<? super ConsensusEffect> out) {
        for (Progress other : List.copyOf(others.values())) {
            if (!own.configuration().contains(other.id)) {
                transfers.end(other, out);
                others.remove(other.id);
            }
        }
    }

    private void replicate(long nowMs, Progress to, Consumer<? super ConsensusEffect> out) {
        if (to.transfer != null) {
            return;
        }
        if (to.next <= own.log.base().index()) {
            transfers.begin(nowMs, to, out);
            return;
        }
        var limits = own.config.flow();
        while (to.maySend(limits.inFlight()) && (to.next <= own.log.lastIndex() || !to.streams)) {
            List<Entry> entries = own.log.slice(to.next, own.log.lastIndex(), limits.appendBytes());
            Position previous = new Position(to.next - 1, own.log.termAt(to.next - 1));
            own.send(to.id, new Append(previous, own.commit(), entries), out);
            to.onSent(nowMs, previous.index() + entries.size());
        }
    }

    void onAppended(long nowMs, Progress from, long matchIndex, Consumer<? super ConsensusEffect> out) {
        from.onAppended(nowMs, matchIndex);
        if (from.transfer != null && from.transfer.isDone(from.match, own.log.base())) {
            transfers.end(from, out);
        }
        replicate(nowMs, from, out);
    }

    void onMismatch(long nowMs, Progress from, Mismatch mismatch, Consumer<? super ConsensusEffect> out) {
        boolean stale = mismatch.previousIndex() <= from.match
                || (!from.streams && mismatch.previousIndex() != from.next - 1)
                || from.transfer != null;
        if (stale) {
            return;
        }
        Position agreed = mismatch.agreed();
        long guess = agreed.index() < own.log.base().index()
                ? agreed.index()
                : own.log.latestNotAbove(agreed.index(), agreed.term()).index();
        from.probe(Math.min(guess + 1, mismatch.previousIndex()));
        replicate(nowMs, from, out);
    }

    // ---- snapshots

    void onChunkLoaded(long nowMs, ChunkLoaded loaded, Consumer<? super ConsensusEffect> out) {
        for (Progress to : others.values()) {
            if (to.transfer != null && to.transfer.id == loaded.transferId()) {
                transfers.onLoaded(nowMs, to, loaded, out);
            }
        }
    }

    void onChunkFailed(long transferId, Consumer<? super ConsensusEffect> out) {
        for (Progress to : others.values()) {
            if (to.transfer != null && to.transfer.id == transferId) {
                transfers.end(to, out);
            }
        }
    }

    void onChunkTaken(long nowMs, Progress from, ChunkTaken taken, Consumer<? super ConsensusEffect> out) {
        transfers.onTaken(nowMs, from, taken, out);
    }

    /**
     * Called when this replica stops leading: closes the running snapshot transfers and refuses the waiting reads.
     * Returns the id of the last transfer, so that this replica does not use an id again when it leads another time.
     */
    long resign(Consumer<? super ConsensusEffect> out) {
        others.values().forEach(to -> transfers.end(to, out));
        reads.refuseAll(new Refusal.NotLeader(own.leader()), out);
        return transfers.lastId();
    }

    // ---- commit

    /**
     * Whether a learner is close enough to the commit index to become a voter (Raft dissertation 4.2.1): it needs no
     * snapshot, and lags by no more entries than the leader's limit for uncommitted ones. A voter that is far behind
     * raises the majority that each commit needs but cannot help to reach it.
     */
    boolean hasCaughtUp(ReplicaId id) {
        Progress other = others.get(id);
        return other != null
                && other.match >= Math.max(1, own.log.base().index())
                && other.match + own.config.flow().uncommittedEntries() >= own.commit();
    }

    /**
     * Commits up to the last entry that a majority of voters holds durably, if it is of this term (Raft dissertation
     * 3.6.2).
     *
     * <p>An entry of an earlier term is not committed by counting its copies. Even when a majority holds it, a replica
     * whose last entry has a later term can still win an election and replace it everywhere. Once an entry of this term
     * is on a majority, no such replica can win, so everything before that entry is committed with it.
     */
    boolean advance() {
        List<Long> copies = new ArrayList<>();
        for (ReplicaId voter : own.configuration().voters()) {
            copies.add(copyOf(voter));
        }
        int majority = own.configuration().majority();
        copies.sort(Collections.reverseOrder());
        long held = copies.get(majority - 1);
        if (held <= own.commit()) {
            return false;
        }
        boolean mayCount = own.log.termAt(held) == own.term();
        if (mayCount) {
            own.commitTo(held);
        }
        return mayCount;
    }

    private long copyOf(ReplicaId id) {
        if (id.equals(own.id)) {
            return own.durable();
        }
        Progress other = others.get(id);
        return other == null ? 0 : other.match;
    }

    // ---- heartbeats

    /**
     * Whether a majority has answered this leader within an election timeout. If not, the leader steps down (Raft
     * dissertation 6.2), because the other replicas may have elected another leader.
     */
    boolean isInTouch(long nowMs) {
        return isMajority(other -> nowMs - other.heardMs < own.config.timing().electionMs());
    }

    /**
     * Whether the replicas that answered this leader within an election timeout are a majority of the configuration
     * {@code next}. If not, a change to that configuration could not be committed.
     */
    boolean hasMajorityOf(Configuration next, long nowMs) {
        int electionMs = own.config.timing().electionMs();
        return next.isMajority(those(other -> other.match > 0 && nowMs - other.heardMs < electionMs));
    }

    long heardMs(ReplicaId id) {
        Progress other = others.get(id);
        return other == null ? Long.MAX_VALUE : other.heardMs;
    }

    List<ReplicaId> confirmers() {
        return those(follower -> follower.round >= reads.round());
    }

    private boolean isMajority(Predicate<Progress> condition) {
        return own.configuration().isMajority(those(condition));
    }

    /** The ids of this leader and of all followers whose progress satisfies the predicate. */
    private List<ReplicaId> those(Predicate<Progress> condition) {
        List<ReplicaId> some = new ArrayList<>(List.of(own.id));
        for (Progress other : others.values()) {
            if (condition.test(other)) {
                some.add(other.id);
            }
        }
        return some;
    }

    void onTick(long nowMs, Consumer<? super ConsensusEffect> out) {
        int heartbeatMs = own.config.timing().heartbeatMs();
        if (nowMs / heartbeatMs > beatMs / heartbeatMs) {
            beatMs = nowMs;
            beat(out);
        }
        for (Progress to : others.values()) {
            resend(nowMs, to, out);
        }
    }

    void beat(Consumer<? super ConsensusEffect> out) {
        for (Progress to : others.values()) {
            own.send(to.id, new Heartbeat(reads.round(), Math.min(to.match, own.commit())), out);
        }
    }

    /**
     * Resends the entries or the snapshot piece that a follower did not acknowledge in time, since packets can get
     * lost. A follower that has been silent for an election timeout is sent heartbeats only.
     */
    private void resend(long nowMs, Progress to, Consumer<? super ConsensusEffect> out) {
        transfers.onTick(nowMs, to, out);
        var timing = own.config.timing();
        boolean isHeard = nowMs - to.heardMs < timing.electionMs();
        if (isHeard && to.awaits() && nowMs - to.sentMs >= timing.resendMs()) {
            to.probe(to.match + 1);
        }
        if (isHeard) {
            replicate(nowMs, to, out);
        }
    }

    void onHeartbeatReply(long nowMs, Progress from, HeartbeatReply reply, Consumer<? super ConsensusEffect> out) {
        if (reply.agreed() < from.match && from.transfer == null) {
            from.probe(from.match + 1); // compare the logs again: the follower restarted, or this reply is late
            replicate(nowMs, from, out);
        }
        from.round = Math.max(from.round, reply.round());
    }

    /**
     * Advances the linearizable reads. A batch of reads is confirmed once a majority has answered heartbeats sent after
     * the reads arrived; then the heartbeats for the next batch go out. A confirmed read is answered when the applied
     * state has reached the commit index recorded for its batch.
     */
    void serveReads(long appliedIndex, Consumer<? super ConsensusEffect> out) {
        confirmReads();
        if (reads.begin()) {
            beat(out);
            confirmReads(); // a leader that is the only voter is a majority without any heartbeat replies
        }
        reads.release(appliedIndex, out);
    }

    private void confirmReads() {
        if (isMajority(other -> other.round >= reads.round())) {
            reads.confirm();
        }
    }

    void describe(WireWriter out) {
        out.putVar(others.size());
        others.values().forEach(other -> other.describe(out));
        reads.describe(out);
    }

    /** Accepts or refuses requests, and hands leadership over to another voter (Raft dissertation 3.10). */
    final class RaftRequests {

        private static final Refusal.Busy HANDING_OVER = new Refusal.Busy("the lead is handed over");

        /**
         * The voter to which this leader is handing leadership over; null when it is not. Proposals are refused
         * meanwhile, because the successor must first have the whole log.
         */
        private @Nullable ReplicaId successor;

        private long handoverEndsMs;
        private boolean isAsked;

        void on(long nowMs, Request request, Consumer<? super ConsensusEffect> out) {
            Refusal refusal = objection(nowMs, request);
            if (refusal != null) {
                out.accept(new Refused(request.requestId(), refusal));
                return;
            }
            switch (request) {
                case Propose propose -> append(nowMs, propose.requestId(), Entry.Kind.COMMAND, propose.payload(), out);
                case Change(long requestId, ConfigurationChange change) -> {
                    byte[] payload = own.configuration().with(change).toPayload();
                    append(nowMs, requestId, Entry.Kind.CONFIGURATION, payload, out);
                }
                case Read(long requestId) -> reads.add(requestId);
                case HandOver(long _, ReplicaId to) -> {
                    successor = to;
                    isAsked = false;
                    handoverEndsMs = nowMs + own.config.timing().electionMs();
                }
            }
        }

        private void append(
                long nowMs, long requestId, Entry.Kind kind, byte[] payload, Consumer<? super ConsensusEffect> out) {
            out.accept(new Accepted(requestId, RaftLeader.this.append(nowMs, kind, payload, out)));
        }

        private @Nullable Refusal objection(long nowMs, Request request) {
            return switch (request) {
                case Propose propose -> objection(propose);
                case Change(long _, ConfigurationChange change) -> objection(nowMs, change);
                case Read _ -> reads.size() >= own.config.flow().reads() ? new Refusal.Busy("reads") : null;
                case HandOver(long _, ReplicaId to) ->
                    !own.configuration().isVoter(to) || to.equals(own.id)
                            ? new Refusal.Senseless(to + " is no other voter")
                            : null;
            };
        }

        private @Nullable Refusal objection(Propose propose) {
            var limits = own.config.flow();
            if (propose.payload().length > limits.commandBytes()) {
                return new Refusal.TooLarge(propose.payload().length, limits.commandBytes());
            }
            if (successor != null) {
                return HANDING_OVER;
            }
            boolean isFull = own.log.lastIndex() - own.commit() >= limits.uncommittedEntries()
                    || own.log.bytesAfter(own.commit()) >= limits.uncommittedBytes();
            return isFull ? new Refusal.Busy("uncommitted entries") : null;
        }

        /**
         * Why a change of configuration must wait or is impossible; null when it may be appended.
         *
         * <p>The leader must first have committed an entry of its own term (Ongaro's correction on the raft-dev list,
         * July 2015). Suppose an earlier leader appended a change, too, and crashed before it was committed. With that
         * change in its log it may win another election later. Then each of the two leaders can commit entries with a
         * majority of its own configuration. The two majorities may have no replica in common, so one leader would
         * overwrite what the other has committed.
         */
        private @Nullable Refusal objection(long nowMs, ConfigurationChange change) {
            if (successor != null) {
                return HANDING_OVER;
            }
            if (own.configurations.latestIndex() > own.commit()) {
                return new Refusal.ChangeNotYet("another change is not committed yet");
            }
            // until this leader commits in its term, an earlier leader's uncommitted change could still take effect
            if (!own.hasCommittedInTerm()) {
                return new Refusal.ChangeNotYet("nothing of term " + own.term() + " is committed yet");
            }
            String objection = change.objection(own.configuration());
            if (objection != null) {
                return new Refusal.Senseless(objection);
            }
            if (change instanceof ConfigurationChange.Promote(ReplicaId id) && !hasCaughtUp(id)) {
                return new Refusal.ChangeNotYet(change.id() + " has not caught up");
            }
            // the voters after the change must be able to commit it, so a majority of them must be answering now
            boolean wouldStall = own.hasCommittedInTerm()
                    && !hasMajorityOf(own.configuration().with(change), nowMs);
            return wouldStall ? new Refusal.ChangeNotYet("too few of the voters after it answer") : null;
        }

        /**
         * Tells the successor to stand for election once it has the whole log. If it has not become leader within an
         * election timeout, this leader accepts proposals again.
         */
        void goOnHandingOver(long nowMs, Consumer<? super ConsensusEffect> out) {
            ReplicaId to = successor;
            if (to == null) {
                return;
            }
            Progress target = progress(to);
            if (nowMs >= handoverEndsMs || target == null) {
                successor = null;
            } else if (!isAsked && target.match == own.log.lastIndex()) {
                isAsked = true;
                own.send(to, new StandNow(), out);
            }
        }
    }
}
