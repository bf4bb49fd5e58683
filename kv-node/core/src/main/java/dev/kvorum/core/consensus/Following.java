package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.StoreChunk;
import dev.kvorum.core.consensus.ConsensusEffect.Trace;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Append;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Chunk;
import dev.kvorum.core.consensus.packet.ConsensusMessage.ChunkTaken;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Heartbeat;
import dev.kvorum.core.consensus.packet.ConsensusMessage.HeartbeatReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Mismatch;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.StandNow;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Vote;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles what a follower receives from its leader: entries (Raft dissertation 3.5), heartbeats, and the pieces of a
 * snapshot (dissertation, chapter 5).
 */
final class Following {

    private final ReplicaState own;
    private @Nullable Mark collecting;
    private long collectedBytes;

    /**
     * The highest index up to which an append message has confirmed that this log is the same as the leader's. Only
     * messages of this term count, and only those since this process started.
     */
    private long agreed;

    Following(ReplicaState own) {
        this.own = own;
    }

    /**
     * Forgets how far this log was known to match the former leader's, and the partly received snapshot. The next
     * leader may have other entries, and may cut the same snapshot into other pieces.
     */
    void onNewTerm() {
        collecting = null;
        agreed = 0;
    }

    /**
     * Tells a leader or candidate of an earlier term that a later one has begun. Without this answer a replica that
     * returns with a later term stays out for ever: it ignores the leader's packets, because their term is old, and the
     * other replicas ignore its vote requests, because they hear the leader.
     */
    void answerOld(ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        switch (packet.message()) {
            case Append _, Heartbeat _, Chunk _ ->
                own.sendOnce(own.termOp(), packet.from(), new HeartbeatReply(0, 0), out);
            case Vote _ -> own.sendOnce(own.termOp(), packet.from(), new VoteReply(Ballot.REFUSED), out);
            case PreVote _, PreVoteReply _, VoteReply _, Appended _, Mismatch _, HeartbeatReply _, ChunkTaken _ -> {}
            case StandNow _ -> {}
        }
    }

    void onAppend(ReplicaId leader, Append append, Consumer<? super ConsensusEffect> out) {
        for (Entry entry : append.entries()) {
            if (!entry.isIntact()) {
                out.accept(new Trace(new ConsensusTrace.DamagedEntry(leader, entry.index())));
                return;
            }
        }
        long last = append.previous().index() + append.entries().size();
        if (last <= own.commit()) {
            acknowledge(leader, own.commit(), out);
        } else if (agrees(append.previous())) {
            take(append, out);
            own.commitTo(Math.min(append.commit(), last));
            acknowledge(leader, last, out);
        } else {
            Position previous = append.previous();
            Position agreed = own.log.latestNotAbove(previous.index(), previous.term());
            own.send(leader, new Mismatch(previous.index(), agreed), out);
        }
    }

    /**
     * Whether this replica's log has the entry that precedes the new ones in the leader's log. If that entry is
     * committed here, no comparison is needed, because every leader has all committed entries.
     */
    private boolean agrees(Position previous) {
        return previous.index() <= own.commit() || own.log.contains(previous);
    }

    /**
     * Appends the entries that this log lacks, and replaces its own from the first one that differs. When the log has
     * all of them already, nothing is cut off: the message may be an old one that was delayed, and this replica may
     * have acknowledged later entries since.
     */
    private void take(Append append, Consumer<? super ConsensusEffect> out) {
        List<Entry> entries = append.entries();
        int known = 0;
        while (known < entries.size() && isKnown(entries.get(known))) {
            known++;
        }
        if (known == entries.size()) {
            return;
        }
        List<Entry> fresh = entries.subList(known, entries.size());
        long first = fresh.getFirst().index();
        if (first > own.log.lastIndex()) {
            own.append(fresh, out);
        } else {
            out.accept(new Trace(new ConsensusTrace.Cut(first, own.log.lastIndex())));
            own.replace(fresh, out);
        }
    }

    private boolean isKnown(Entry entry) {
        if (entry.index() <= own.commit()) {
            return true;
        }
        return own.log.contains(entry.position());
    }

    private void acknowledge(ReplicaId leader, long index, Consumer<? super ConsensusEffect> out) {
        agreed = Math.max(agreed, index);
        long after = Math.max(own.logOp(), own.termOp());
        own.sendOnce(after, leader, new Appended(index), out);
    }

    /**
     * Raises this follower's commit index to the one in the heartbeat, but only as far as an append has confirmed that
     * the logs match ({@link #agreed}). The leader relies on acknowledgements that may predate a restart of this
     * follower. If the follower restarted from an older copy of its disk, its log may end in entries that were since
     * replaced, and these must not be committed.
     */
    void onHeartbeat(ReplicaId leader, Heartbeat heartbeat, Consumer<? super ConsensusEffect> out) {
        own.commitTo(Math.min(heartbeat.commit(), agreed));
        own.sendOnce(own.termOp(), leader, new HeartbeatReply(heartbeat.round(), agreed), out);
    }

    void onChunk(ReplicaId leader, Chunk chunk, Consumer<? super ConsensusEffect> out) {
        Mark mark = chunk.mark();
        if (mark.index() <= own.commit()) {
            acknowledge(leader, own.commit(), out);
        } else if (own.log.contains(mark.position())) {
            own.commitTo(mark.index());
            acknowledge(leader, mark.index(), out);
        } else {
            collect(leader, chunk, out);
        }
    }

    private void collect(ReplicaId leader, Chunk chunk, Consumer<? super ConsensusEffect> out) {
        Mark mark = chunk.mark();
        if (chunk.offset() == 0 || !mark.equals(collecting)) {
            collecting = mark;
            collectedBytes = 0;
        }
        if (chunk.offset() == collectedBytes) {
            out.accept(new StoreChunk(mark, chunk.offset(), chunk.bytes()));
            collectedBytes += chunk.bytes().length;
            if (chunk.isLast()) {
                collecting = null;
                out.accept(new Trace(new ConsensusTrace.Installed(mark)));
                own.install(mark, out);
                acknowledge(leader, mark.index(), out);
                return;
            }
        }
        own.send(leader, new ChunkTaken(mark.index(), collectedBytes), out);
    }

    void describe(WireWriter out) {
        Mark mark = collecting;
        out.putVar(mark == null ? 0 : mark.index()).putVar(collectedBytes).putVar(agreed);
    }
}
