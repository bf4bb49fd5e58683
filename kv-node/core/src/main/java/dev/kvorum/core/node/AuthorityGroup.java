package dev.kvorum.core.node;

import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityEffect;
import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityInput.Agreed;
import dev.kvorum.core.authority.LogMembers;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusEffect;
import dev.kvorum.core.consensus.ConsensusInput;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ConfigurationChange;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.core.node.AuthorityGroupEffect.Decided;
import dev.kvorum.core.node.AuthorityGroupInput.MembersChanged;
import dev.kvorum.core.node.AuthorityGroupInput.MessageReceived;
import dev.kvorum.core.node.AuthorityGroupInput.PacketReceived;
import dev.kvorum.core.node.AuthorityGroupInput.Settled;
import dev.kvorum.core.node.AuthorityGroupInput.Stored;
import dev.kvorum.core.node.AuthorityGroupInput.Submit;
import dev.kvorum.core.node.AuthorityGroupInput.Tick;
import dev.kvorum.core.node.AuthorityGroupWrite.LogWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.SnapshotWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.StateWrite;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.step.Machine;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Wires one node's Raft replica ({@link Consensus}) to its {@link Authority}, which applies the log's commands.
 * Requests between the two stay inside this class, and the disk writes of both leave it in a single order. The shell
 * calls {@link #begin} before anything else.
 */
public final class AuthorityGroup implements Machine<AuthorityGroupInput, AuthorityGroupEffect> {

    /** How often the caller must pass in a {@link Tick}, in milliseconds. */
    public static final int TICK_MS = Consensus.TICK_MS;

    /** How long a roll call waits for further answers after those of a majority. */
    private static final int ROLL_CALL_TICKS = 1_000 / TICK_MS;

    private final Consensus log;
    private final Authority authority;
    private final PartialPartition partition;
    private final ArrayDeque<ConsensusInput> toLog = new ArrayDeque<>();
    private final ArrayDeque<AuthorityInput> toAuthority = new ArrayDeque<>();
    private final Map<Long, Write> writes = new LinkedHashMap<>();
    private final TreeMap<Long, Mark> marks = new TreeMap<>();
    private final Map<Long, Sent> transfers = new LinkedHashMap<>();
    private final ByteArrayOutputStream collected = new ByteArrayOutputStream();
    private boolean mustChange;
    private boolean changing;
    private int rollCallTicksLeft;
    private long lastChange;
    private long lastOpId;
    private long lastTickMs;
    private long nextTickMs;
    private long toldApplied;
    private Consumer<? super AuthorityGroupEffect> out = effect -> {};

    /** A disk write in flight: whether the log or the authority requested it, and the id that the requester gave it. */
    private record Write(Writer writer, long opId) {}

    private enum Writer {
        LOG,
        AUTHORITY
    }

    /** An encoded snapshot of the authority's state, kept while it is sent to a replica that lags behind. */
    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    private record Sent(Mark mark, byte[] bytes) {}

    /**
     * Connects this node's Raft replica to its authority.
     *
     * @param log the Raft replica; its id is that of this node's {@link Seat}
     */
    public AuthorityGroup(Consensus log, Authority authority) {
        this.log = log;
        this.authority = authority;
        this.partition = new PartialPartition(log.id().node(), log::heardMs);
    }

    /**
     * The initial Raft configuration of a new cluster, with these nodes as voters. All the cluster's first nodes begin
     * with the same one.
     */
    public static Configuration founding(Collection<NodeId> voters) {
        TreeSet<ReplicaId> replicas = new TreeSet<>();
        voters.forEach(voter -> replicas.add(replica(new Seat(voter, Seat.FOUNDING))));
        return Configuration.ofVoters(replicas);
    }

    /** Converts a seat to a Raft replica id. */
    public static ReplicaId replica(Seat seat) {
        return MemberSteps.replica(seat);
    }

    public Consensus log() {
        return log;
    }

    public Authority authority() {
        return authority;
    }

    /**
     * Starts the Raft replica with the log and the applied position that were found on disk. Must be the first call.
     */
    public void begin(long nowMs, Saved saved, Damage damage, Consumer<? super AuthorityGroupEffect> sink) {
        Invariants.check(
                saved.applied().index() == authority.appliedIndex(),
                "the state is at %s, its mark at %s",
                authority.appliedIndex(),
                saved.applied().index());
        out = sink;
        toldApplied = saved.applied().index();
        marks.put(saved.applied().index(), saved.applied());
        saved.entries().stream()
                .takeWhile(entry -> entry.index() <= toldApplied && entry.isIntact())
                .forEach(entry -> authority.recall(agreed(entry)));
        toLog.add(new ConsensusInput.Recovered(saved, damage));
        exchange(nowMs);
    }

    @Override
    public void step(long nowMs, AuthorityGroupInput input, Consumer<? super AuthorityGroupEffect> sink) {
        out = sink;
        switch (input) {
            case Tick() -> onTick(nowMs);
            case PacketReceived(var packet) -> toLog.add(new ConsensusInput.Received(packet));
            case MessageReceived(var from, var message) -> toAuthority.add(new AuthorityInput.Received(from, message));
            case Stored(long opId) -> onStored(opId);
            case Submit(var command) -> toAuthority.add(command);
            case Settled(long epoch) -> toAuthority.add(new AuthorityInput.Settled(epoch));
            case AuthorityGroupInput.Rebuilt(int shard, long epoch) ->
                toAuthority.add(new AuthorityInput.Rebuilt(shard, epoch));
            case AuthorityGroupInput.BackgroundShare(int perMille) ->
                toAuthority.add(new AuthorityInput.BackgroundShare(perMille));
            case MembersChanged(var members) -> {
                partition.onAlive(members.alive());
                toAuthority.add(members);
            }
            case AuthorityGroupInput.SlowPeers(var nodes) -> partition.onSlow(nodes);
            case AuthorityGroupInput.Introduced(var nodes) -> toAuthority.add(nodes);
            case AuthorityGroupInput.HandOver(var successors) -> handOver(successors);
        }
        exchange(nowMs);
    }

    private void onTick(long nowMs) {
        lastTickMs = nowMs;
        toLog.add(new ConsensusInput.Tick());
        rollCallTicksLeft = Math.max(0, rollCallTicksLeft - 1);
        if (nowMs >= nextTickMs) {
            nextTickMs = nowMs + Authority.TICK_MS;
            toAuthority.add(new AuthorityInput.Tick());
            handOverIfPartitioned(nowMs);
        }
        goOnChanging();
    }

    private void handOverIfPartitioned(long nowMs) {
        var due = log.role() == Role.LEADER ? partition.due(nowMs, log.configuration(), authority.state()) : null;
        if (due != null) {
            out.accept(due);
            handOverTo(due.successor());
        }
    }

    private void handOver(Collection<NodeId> successors) {
        if (log.role() == Role.LEADER) {
            log.configuration().voters().stream()
                    .filter(voter -> successors.contains(voter.node()))
                    .max(Comparator.comparingLong(log::heardMs))
                    .ifPresent(this::handOverTo);
        }
    }

    private void handOverTo(ReplicaId voter) {
        toLog.add(new ConsensusInput.HandOver(2 * ++lastChange + 1, voter));
    }

    private void onStored(long opId) {
        Write write = writes.remove(opId);
        if (write == null) {
            return;
        }
        switch (write.writer()) {
            case LOG -> toLog.add(new ConsensusInput.Stored(write.opId()));
            case AUTHORITY -> toAuthority.add(new AuthorityInput.Stored(write.opId()));
        }
    }

    /**
     * Passes queued inputs to the Raft replica and to the authority until both queues are empty. A step of one may
     * queue further input for the other.
     */
    private void exchange(long nowMs) {
        while (!toLog.isEmpty() || !toAuthority.isEmpty()) {
            ConsensusInput next = toLog.poll();
            if (next != null) {
                log.step(nowMs, next, this::perform);
            } else {
                authority.step(nowMs, toAuthority.remove(), this::perform);
                tellApplied();
            }
        }
    }

    private void tellApplied() {
        long durable = authority.durable().index();
        if (durable > toldApplied) {
            toldApplied = durable;
            marks.headMap(durable).clear();
            toLog.add(new ConsensusInput.Applied(durable));
        }
    }

    // ---- effects of the log

    private void perform(ConsensusEffect effect) {
        switch (effect) {
            case ConsensusEffect.Send(var packet) -> out.accept(new AuthorityGroupEffect.SendPacket(packet));
            case ConsensusEffect.Store(long opId, var hardState, List<Entry> entries) ->
                store(Writer.LOG, opId, new LogWrite(hardState, entries));
            case ConsensusEffect.StoreSnapshot snapshot -> install(snapshot);
            case ConsensusEffect.StoreChunk(Mark ignored, long offset, byte[] bytes) -> collect(offset, bytes);
            case ConsensusEffect.Apply(List<Entry> entries, Mark mark) -> apply(entries, mark);
            case ConsensusEffect.Compact(long through) -> out.accept(new AuthorityGroupEffect.Compact(through));
            case ConsensusEffect.LoadChunk(long transfer, long offset, int most) -> load(transfer, offset, most);
            case ConsensusEffect.CloseTransfer(long transfer) -> transfers.remove(transfer);
            case ConsensusEffect.Accepted ignored -> {}
            case ConsensusEffect.Refused(long requestId, var ignored) -> onRefused(requestId);
            case ConsensusEffect.ReadReady ignored -> onRollCall();
            case ConsensusEffect.LeaderChanged changed -> onLeader(changed);
            case ConsensusEffect.ConfigurationChanged(Configuration now) -> onConfiguration(now);
            case ConsensusEffect.LogLost(String what) -> out.accept(new AuthorityGroupEffect.LogLost(what));
            case ConsensusEffect.Trace(var event) -> out.accept(new AuthorityGroupEffect.LogTrace(event));
        }
    }

    private void onLeader(ConsensusEffect.LeaderChanged changed) {
        partition.onLeaderChanged();
        mustChange = false;
        changing = false;
        rollCallTicksLeft = 0;
        out.accept(new AuthorityGroupEffect.RoleChanged(changed.role(), changed.term()));
        ReplicaId leader = changed.leader();
        toAuthority.add(new AuthorityInput.LeaderChanged(leader == null ? null : leader.node(), changed.term()));
    }

    private void onRollCall() {
        changing = false;
        rollCallTicksLeft = ROLL_CALL_TICKS;
        goOnChanging();
    }

    private void onConfiguration(Configuration now) {
        changing = false;
        toAuthority.add(new AuthorityInput.ConfigurationChanged(
                MemberSteps.seats(now.voters()), MemberSteps.seats(now.learners())));
    }

    private void store(Writer writer, long opId, AuthorityGroupWrite write) {
        writes.put(++lastOpId, new Write(writer, opId));
        out.accept(new AuthorityGroupEffect.Store(lastOpId, write));
    }

    private void apply(List<Entry> entries, Mark mark) {
        marks.put(mark.index(), mark);
        toAuthority.add(new AuthorityInput.Committed(
                entries.stream().map(AuthorityGroup::agreed).toList()));
    }

    private static Agreed agreed(Entry entry) {
        boolean ours = entry.kind() == Entry.Kind.COMMAND;
        return new Agreed(entry.index(), entry.term(), ours ? Submission.decode(entry.payload()) : null);
    }

    private void collect(long offset, byte[] bytes) {
        if (offset == 0) {
            collected.reset();
        }
        Invariants.check(
                offset == collected.size(), "a piece at %s follows %s bytes of a state", offset, collected.size());
        collected.writeBytes(bytes);
    }

    private void install(ConsensusEffect.StoreSnapshot snapshot) {
        byte[] bytes = collected.toByteArray();
        collected.reset();
        marks.put(snapshot.mark().index(), snapshot.mark());
        StateForm.Snapshot state = StateForm.decode(bytes);
        Invariants.check(
                state.index() == snapshot.mark().index(),
                "the state sent is at %s, its mark at %s",
                state.index(),
                snapshot.mark().index());
        StoreBatch whole = StoreBatch.decode(bytes);
        store(Writer.LOG, snapshot.opId(), new SnapshotWrite(snapshot.hardState(), snapshot.mark(), whole));
        toAuthority.add(new AuthorityInput.Install(state));
    }

    private void load(long transfer, long offset, int most) {
        if (offset == 0) {
            StateForm.Snapshot durable = authority.durable();
            Mark mark = Objects.requireNonNull(marks.get(durable.index()), "the durable state has no mark");
            transfers.put(transfer, new Sent(mark, StateForm.encode(durable)));
        }
        Sent sent = transfers.get(transfer);
        if (sent == null) {
            toLog.add(new ConsensusInput.ChunkFailed(transfer));
            return;
        }
        int end = (int) Math.min(sent.bytes().length, offset + most);
        byte[] piece = Arrays.copyOfRange(sent.bytes(), (int) offset, end);
        toLog.add(new ConsensusInput.ChunkLoaded(transfer, sent.mark(), offset, sent.bytes().length, piece));
    }

    /**
     * Called when the Raft replica refused a request. Even request ids belong to proposed commands, odd ones to changes
     * of the group's members.
     */
    private void onRefused(long requestId) {
        if (requestId % 2 == 0) {
            toAuthority.add(new AuthorityInput.ProposalRefused(requestId / 2));
        } else {
            changing = false;
        }
    }

    // ---- effects of the authority

    private void perform(AuthorityEffect effect) {
        switch (effect) {
            case AuthorityEffect.Propose(long opId, Submission submission) ->
                toLog.add(new ConsensusInput.Propose(2 * opId, submission.encode()));
            case AuthorityEffect.ChangeMembers() -> {
                mustChange = true;
                goOnChanging();
            }
            case AuthorityEffect.Store(long opId, StoreBatch batch) -> {
                Mark mark = Objects.requireNonNull(marks.get(batch.index()), "a state has no mark");
                store(Writer.AUTHORITY, opId, new StateWrite(mark, batch));
            }
            case AuthorityEffect.Installed ignored -> {}
            case AuthorityEffect.Send ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.Call ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.RingChanged ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.Registered ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.RegistrationRefused ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.RegistrationWaits ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.Answered ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.Unanswered ignored -> out.accept(new Decided(effect));
            case AuthorityEffect.Trace ignored -> out.accept(new Decided(effect));
        }
    }

    /**
     * Proposes the next change that brings the Raft group's members closer to the wanted ones, one change at a time.
     * The wanted members are read anew each time, because a node may have lost its volume since the last change. A
     * refused change is tried again at the next tick.
     *
     * <p>A node gains or loses its vote only after a roll call, which is an empty Raft read. A change is in force once
     * it is appended. If the new majority needed a voter that lost its volume a moment ago, no leader could be elected
     * again.
     */
    private void goOnChanging() {
        if (!mustChange || changing) {
            return;
        }
        LogMembers wanted = authority.wantedMembers();
        ConfigurationChange next = wanted == null
                ? null
                : MemberSteps.next(
                        log.configuration(),
                        MemberSteps.replicas(wanted.voters()),
                        MemberSteps.replicas(wanted.learners()),
                        log::heardMs);
        if (wanted == null || next == null) {
            mustChange = false;
            return;
        }
        if (next instanceof ConfigurationChange.Remove && next.id().equals(log.id())) {
            var successor =
                    partition.successorInOwnZone(lastTickMs, MemberSteps.replicas(wanted.voters()), authority.state());
            if (successor != null) {
                handOverTo(successor);
                return;
            }
        }
        boolean needsRollCall = next instanceof ConfigurationChange.Promote
                || (next instanceof ConfigurationChange.Remove
                        && MemberSteps.replicas(wanted.learners()).contains(next.id()));
        if (needsRollCall && rollCallTicksLeft == 0) {
            changing = true;
            toLog.add(new ConsensusInput.Read(2 * ++lastChange + 1));
        } else if (!needsRollCall || log.configuration().with(next).isMajority(log.confirmers())) {
            rollCallTicksLeft = 0;
            changing = true;
            toLog.add(new ConsensusInput.Change(2 * ++lastChange + 1, next));
        }
    }
}
