package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.ConfigurationChanged;
import dev.kvorum.core.consensus.ConsensusEffect.LeaderChanged;
import dev.kvorum.core.consensus.ConsensusEffect.Send;
import dev.kvorum.core.consensus.ConsensusEffect.Store;
import dev.kvorum.core.consensus.ConsensusEffect.StoreSnapshot;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.core.consensus.packet.ConsensusCodec;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a replica share: its id, term, vote, role and log, and how much of that is durable. */
final class ReplicaState {

    final int group;
    final ReplicaId id;
    final ConsensusConfig config;
    final Log log = new Log();
    final Configurations configurations = new Configurations();
    final Outbox outbox = new Outbox();
    final LogWrites writes = new LogWrites();

    private long term;
    private @Nullable ReplicaId vote;
    private Role role = Role.FOLLOWER;
    private @Nullable ReplicaId leader;
    private long commit;
    private long termOp;
    private long logOp;
    private long installOp;
    private boolean isTermUnstored;

    ReplicaState(int group, ReplicaId id, ConsensusConfig config) {
        this.group = group;
        this.id = id;
        this.config = config;
    }

    void recover(Saved saved) {
        term = saved.hardState().term();
        vote = saved.hardState().vote();
        log.recover(saved.applied().position(), saved.entries());
        configurations.reset(saved.applied());
        saved.entries().stream()
                .filter(entry -> entry.index() > saved.applied().index())
                .forEach(configurations::append);
        commit = saved.applied().index();
        writes.recover(log.lastIndex());
    }

    long term() {
        return term;
    }

    Role role() {
        return role;
    }

    @Nullable
    ReplicaId leader() {
        return leader;
    }

    long commit() {
        return commit;
    }

    /** The index of the last log entry that is durable on this replica's disk. */
    long durable() {
        return writes.durable();
    }

    /**
     * The number of the disk write that stores the current term and vote. Packets that depend on them, such as votes,
     * are held back until that write is durable.
     */
    long termOp() {
        return termOp;
    }

    /**
     * The number of the latest disk write to the log. Acknowledgements to the leader are held back until that write is
     * durable.
     */
    long logOp() {
        return logOp;
    }

    Configuration configuration() {
        return configurations.latest();
    }

    boolean isVoter() {
        return configuration().isVoter(id);
    }

    /**
     * Whether this replica may stand for election. It still may when its own removal is in the log but not committed
     * yet (Raft dissertation 4.2.2): if it has the most up-to-date log, no other replica can win, and the group would
     * stay without a leader.
     */
    boolean mayStand() {
        return isVoter() || configurations.at(commit).isVoter(id);
    }

    boolean mayVoteFor(ReplicaId candidate) {
        return vote == null || vote.equals(candidate);
    }

    // ---- term, vote, role

    void raiseTerm(long newTerm) {
        Invariants.check(newTerm > term, "the term never falls: %d after %d", newTerm, term);
        term = newTerm;
        vote = null;
        outbox.forgetHeld();
        onTermChanged();
    }

    /** Begins a new term in which this replica is a candidate and votes for itself. */
    void stand() {
        term++;
        vote = id;
        outbox.forgetHeld();
        onTermChanged();
    }

    void vote(ReplicaId candidate) {
        if (!candidate.equals(vote)) {
            vote = candidate;
            onTermChanged();
        }
    }

    /**
     * Records that the changed term and vote must go into the next write to the disk. If handling the current input
     * appends no entries, {@link #storeTerm} writes them on their own afterwards.
     */
    private void onTermChanged() {
        isTermUnstored = true;
        termOp = outbox.lastOp() + 1;
    }

    void storeTerm(Consumer<? super ConsensusEffect> out) {
        if (isTermUnstored) {
            out.accept(new Store(nextOp(), hardState(), List.of()));
        }
    }

    private long nextOp() {
        isTermUnstored = false;
        return outbox.nextOp();
    }

    void become(Role next, @Nullable ReplicaId newLeader, Consumer<? super ConsensusEffect> out) {
        if (role != next || !Objects.equals(leader, newLeader)) {
            role = next;
            leader = newLeader;
            out.accept(new LeaderChanged(role, term, leader));
        }
    }

    // ---- the log

    /** Adds entries at the end of this replica's log, and writes them to the disk. */
    void append(List<Entry> entries, Consumer<? super ConsensusEffect> out) {
        Configuration before = configuration();
        entries.forEach(this::add);
        storeLog(entries, out);
        tellConfiguration(before, out);
    }

    /** Replaces the end of the log, from the index of the first of these entries on. */
    void replace(List<Entry> entries, Consumer<? super ConsensusEffect> out) {
        Configuration before = configuration();
        long first = entries.getFirst().index();
        Invariants.check(first > commit, "entry %d is committed up to %d and must stay", first, commit);
        log.cutFrom(first);
        writes.cutFrom(first);
        configurations.cutFrom(first);
        entries.forEach(this::add);
        storeLog(entries, out);
        tellConfiguration(before, out);
    }

    private void add(Entry entry) {
        log.append(entry);
        configurations.append(entry);
    }

    /** Replaces this replica's log and configuration by the leader's snapshot. The log is empty after it. */
    void install(Mark mark, Consumer<? super ConsensusEffect> out) {
        Configuration before = configuration();
        log.reset(mark.position());
        configurations.reset(mark);
        commit = mark.index();
        logOp = nextOp();
        installOp = logOp;
        writes.replaceAll(logOp, mark.index());
        out.accept(new StoreSnapshot(logOp, hardState(), new Mark(mark.position(), configuration())));
        tellConfiguration(before, out);
    }

    void commitTo(long index) {
        Invariants.check(index <= log.lastIndex(), "commit %d lies behind the end %s", index, log.last());
        commit = Math.max(commit, index);
    }

    /**
     * Whether an entry of the present term is committed. Only then does a leader's commit index include everything that
     * earlier leaders have committed.
     */
    boolean hasCommittedInTerm() {
        return log.termAt(commit) == term;
    }

    /**
     * Called when the disk write {@code opId} is durable: sends the packets that waited for it. Returns whether this
     * write completed the installation of a snapshot.
     */
    boolean onStored(long opId, Consumer<? super ConsensusEffect> out) {
        outbox.onStored(opId, out);
        writes.onStored(opId);
        boolean installed = installOp > 0 && outbox.isStored(installOp);
        if (installed) {
            installOp = 0;
        }
        return installed;
    }

    private void storeLog(List<Entry> entries, Consumer<? super ConsensusEffect> out) {
        logOp = nextOp();
        writes.add(logOp, log.lastIndex());
        out.accept(new Store(logOp, hardState(), entries));
    }

    private HardState hardState() {
        return new HardState(term, vote);
    }

    private void tellConfiguration(Configuration before, Consumer<? super ConsensusEffect> out) {
        if (!before.equals(configuration())) {
            out.accept(new ConfigurationChanged(configuration()));
        }
    }

    // ---- packets

    void send(ReplicaId to, ConsensusMessage message, Consumer<? super ConsensusEffect> out) {
        out.accept(new Send(packet(to, term, message)));
    }

    void sendOnce(long opId, ReplicaId to, ConsensusMessage message, Consumer<? super ConsensusEffect> out) {
        outbox.sendOnce(opId, packet(to, term, message), out);
    }

    ConsensusPacket packet(ReplicaId to, long ofTerm, ConsensusMessage message) {
        return new ConsensusPacket(group, id, to, ofTerm, message);
    }

    void describe(WireWriter out) {
        ConsensusCodec.write(hardState(), out);
        out.putEnum(role).putByte(leader == null ? 0 : 1);
        if (leader != null) {
            leader.write(out);
        }
        out.putVar(commit).putVar(outbox.distance(termOp)).putVar(outbox.distance(logOp));
        out.putVar(outbox.distance(installOp));
        log.describe(out);
        configurations.describe(out);
        writes.describe(outbox.lastOp(), out);
        outbox.describe(out);
    }
}
