package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.Arrival;
import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityConfig;
import dev.kvorum.core.authority.AuthorityEffect;
import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityTrace;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupEffect;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.Enrolment;
import dev.kvorum.core.node.EnrolmentEffect;
import dev.kvorum.core.node.EnrolmentInput;
import dev.kvorum.core.node.ForcedRecovery;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.node.Leftovers;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Life;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulated node's {@link AuthorityGroup} and {@link Enrolment}, keeps their records on its volume, and shows
 * the checker what they do. It outlasts the node's processes.
 */
public final class AuthorityShell {

    /** The rest of the node. */
    public interface Host {

        long nowMs();

        void send(NodeId to, ControlMessage message);

        /** Sends to whichever process has this address. */
        void call(String host, ControlMessage message);

        /** The node serves by this state from now on, which is that of the log's entry {@code index}. */
        void adopt(long index, Ring ring, AuthorityState state);

        void take(NodeInput input);

        /** The node is retired. */
        void fallSilent();

        /** Ends the process soon, and starts another. */
        void restart();

        /** The node has given up its volume, and the next process begins on an empty one. */
        void onEmptied();

        /** Called with the answer to a command that was submitted here. */
        default void onAnswered(long ticket, long index, CommandResult answer) {}

        void tell(Supplier<String> line);
    }

    final VolumeDisk disk;

    /** Whether the node is kept down until its volume is declared lost, so that its vote cannot be counted on. */
    boolean away;

    private final AuthorityShells shells;
    private final AuthorityChecker checker;
    private final int address;
    private final RingNode place;
    private final Life<Action> life;
    private final Host host;
    private final Dice dice;
    private final ArrayDeque<AuthorityGroupInput> inputs = new ArrayDeque<>();
    private final TreeMap<Long, Consumer<Boolean>> askers = new TreeMap<>();
    private long lastTicket;
    private Volume volume;
    private @Nullable Running running;
    private boolean registered;
    private long settledEpoch;
    private String waits = "for an answer";

    private record Running(Start self, AuthorityGroup group, Enrolment enrolment) {}

    /** Gives a node of the bootstrap document its first volume. */
    public AuthorityShell(AuthorityShells shells, RingNode place, Life<Action> life, Host host, Dice dice) {
        this.shells = shells;
        this.checker = shells.checker;
        this.address = shells.all.size();
        this.place = place;
        this.life = life;
        this.host = host;
        this.dice = dice;
        this.volume =
                Volume.founder(place.id(), shells.mintVolume(), AuthorityGroup.founding(shells.document.voters()));
        this.disk = new VolumeDisk(this, shells.syncMostUs, dice.split());
        shells.all.add(this);
    }

    public Volume volume() {
        return volume;
    }

    /** Null while no process runs, or if it has been shut out of the authority. */
    @Nullable
    AuthorityGroup group() {
        return running == null ? null : running.group();
    }

    /** Raft's members, as far as this node knows. */
    public Configuration members() {
        return running == null ? Configuration.NONE : running.group().log().configuration();
    }

    public boolean isRegistered() {
        return running != null && registered;
    }

    /** Whether the node runs and believes that it is the leader. */
    public boolean leads() {
        return running != null && !life.isPaused() && running.group().log().role() == Role.LEADER;
    }

    /** What this node would give an empty one to join by; null if it cannot. */
    public @Nullable Invitation invitation() {
        return running == null
                ? null
                : Invitation.by(
                        running.self(),
                        shells.document,
                        running.group().authority().durable().state());
    }

    // ---- starts and ends

    /** Creates the machines of a new process, and returns what it will register. {@link #begin} must follow. */
    public Start open(int featureLevel) {
        volume.boot++;
        registered = false;
        settledEpoch = 0;
        checker.onStart(toString(), volume);
        checker.log().onStart(address, volume);
        Arrival arrival = volume.arrival(shells.document.clusterId(), place, dice.any(), featureLevel);
        Bootstrap document = volume.invitation() == null ? shells.document : null;
        var group = new AuthorityGroup(
                new Consensus(0, volume.replica(), shells.log, dice.splitSource()),
                new Authority(arrival, document, volume.state, AuthorityConfig.standard(), dice.splitSource()));
        running = new Running(arrival.start(), group, volume.enrolment());
        return arrival.start();
    }

    public void begin() {
        hear(new EnrolmentInput.Found(new Leftovers.Past(List.copyOf(volume.formerStates), List.of())));
        Objects.requireNonNull(running).group().begin(host.nowMs(), volume.saved(), volume.damage, this::perform);
        tick();
    }

    private void tick() {
        step(new AuthorityGroupInput.Tick());
        life.takeAfter(AuthorityGroup.TICK_MS * 1_000L, this::tick);
    }

    public void onKilled() {
        running = null;
        disk.tear();
    }

    public void onPowerLost() {
        running = null;
        disk.crash(0);
    }

    public void slowDisk(int factor) {
        disk.slow(factor);
    }

    /** Ends the machines, and gives the next process this volume. */
    public void replace(Volume other) {
        onPowerLost();
        volume = other;
    }

    /** Begins a new generation with this node as its only voter. Returns false if the node refuses that. */
    public boolean recover() {
        var recovery = new ForcedRecovery(shells.document.clusterId(), volume.generation + 1);
        Running now = running;
        if (now == null || recovery.refusal(now.self(), now.group().authority()) != null) {
            return false;
        }
        hear(new EnrolmentInput.Recovered(recovery.generation()));
        volume.apply(ForcedRecovery.firstWrite(
                volume.replica(), now.group().authority().durable()));
        checker.log().raft.onRecovery();
        return true;
    }

    // ---- inputs

    void laterInThisLife(long us, Action action) {
        life.after(us, action);
    }

    public void submit(long ticket, long session, Command command) {
        life.take(() -> step(new AuthorityGroupInput.Submit(new AuthorityInput.Submit(ticket, session, command))));
    }

    /** Submits a command outside any session, and tells whether it was answered, unless the process ends first. */
    public void decide(Command command, Consumer<Boolean> asker) {
        askers.put(++lastTicket, asker);
        submit(lastTicket, 0, command);
    }

    private void tellAsker(long ticket, boolean isAnswered) {
        Consumer<Boolean> asker = askers.remove(ticket);
        if (asker != null) {
            life.takeAfter(0, () -> asker.accept(isAnswered));
        }
    }

    public void settle(long epoch) {
        settledEpoch = Math.max(settledEpoch, epoch);
        step(new AuthorityGroupInput.Settled(epoch));
    }

    public void onMembers(SortedSet<NodeId> alive) {
        step(new AuthorityGroupInput.MembersChanged(new AuthorityInput.MembersChanged(alive)));
    }

    /** Called when a write is synced. The group awaits {@code opId}, unless 0. */
    void onStored(long opId) {
        if (opId > 0) {
            life.take(() -> step(new AuthorityGroupInput.Stored(opId)));
        }
    }

    void onDurable(AuthorityGroupWrite write) {
        shells.costs.of(address, Costs.Part.AUTHORITY).storedBytes += VolumeDisk.sizeBytes(write);
        checker.log().onDurable(address, volume, write);
    }

    /** The group is not reentrant, so an input that an effect causes waits for the end of the present step. */
    public void step(AuthorityGroupInput input) {
        inputs.add(input);
        if (inputs.size() > 1) {
            return;
        }
        while (running != null && !inputs.isEmpty()) {
            shells.costs.begin(address, Costs.Part.AUTHORITY);
            running.group().step(host.nowMs(), inputs.getFirst(), this::perform);
            shells.costs.end();
            inputs.removeFirst();
        }
        inputs.clear();
    }

    // ---- effects

    private void perform(AuthorityGroupEffect effect) {
        if (running == null) {
            return;
        }
        switch (effect) {
            case AuthorityGroupEffect.SendPacket(ConsensusPacket packet) -> {
                checker.log().onSend(address, volume, packet);
                host.send(packet.to().node(), new ControlMessage.LogPacket(packet));
            }
            case AuthorityGroupEffect.Store(long opId, AuthorityGroupWrite write) -> disk.write(opId, write);
            case AuthorityGroupEffect.Compact(long through) -> disk.compact(through);
            case AuthorityGroupEffect.Decided(AuthorityEffect decided) -> perform(decided);
            case AuthorityGroupEffect.RoleChanged(Role role, long term) -> onRole(role, term);
            case AuthorityGroupEffect.LogLost(String what) -> hear(new EnrolmentInput.Forgotten(what));
            case AuthorityGroupEffect.HandsOver due -> host.tell(due::toString);
            case AuthorityGroupEffect.LogTrace _ -> {}
        }
    }

    private void onRole(Role role, long term) {
        if (role == Role.LEADER) {
            checker.log().raft.onLeader(this, volume.replica(), term);
            host.tell(() -> "leads the authority in term " + term);
            hear(new EnrolmentInput.Leads(durable().state()));
        }
    }

    /** Only while the machines run. */
    public StateForm.Snapshot durable() {
        return Objects.requireNonNull(running).group().authority().durable();
    }

    private void perform(AuthorityEffect effect) {
        switch (effect) {
            case AuthorityEffect.Send(NodeId to, var message) -> host.send(to, new ControlMessage.Command(message));
            case AuthorityEffect.Call(String to, var _, var message) ->
                host.call(to, new ControlMessage.Command(message));
            case AuthorityEffect.RingChanged(var ring, var state) -> {
                checker.onRing(toString(), state, durable(), volume.state.index());
                hear(new EnrolmentInput.Decided(ring, state));
            }
            case AuthorityEffect.Registered(var answer) -> hear(new EnrolmentInput.Registered(answer));
            case AuthorityEffect.RegistrationRefused(var code, var why) -> hear(new EnrolmentInput.Refused(code, why));
            case AuthorityEffect.RegistrationWaits(RefusalCode code, String reason) -> onWaits(code, reason);
            case AuthorityEffect.Answered(long ticket, long index, var said) -> {
                host.onAnswered(ticket, index, said);
                tellAsker(ticket, true);
            }
            case AuthorityEffect.Unanswered lost -> tellAsker(lost.ticket(), false);
            case AuthorityEffect.Trace(AuthorityTrace event) -> onTrace(event);
            case AuthorityEffect.Propose _, AuthorityEffect.ChangeMembers _ -> {}
            case AuthorityEffect.Installed _, AuthorityEffect.Store _ -> {}
        }
    }

    private void onWaits(RefusalCode code, String reason) {
        waits = reason;
        hear(new EnrolmentInput.Waits(code, reason));
    }

    private void onTrace(AuthorityTrace event) {
        switch (event) {
            case AuthorityTrace.Applied(long index, var entry, var answer, var after) -> {
                host.tell(() -> "applies " + index + " " + entry.command() + ": " + answer);
                shells.costs.beginCheck();
                checker.onApplied(toString(), index, entry, answer, after);
                shells.costs.end();
            }
            case AuthorityTrace.InstalledState(long index, var state) -> checker.onInstalled(toString(), index, state);
            case AuthorityTrace.Asked(Command.BarrierPassed report) ->
                checker.onReport(toString(), report, settledEpoch);
            case AuthorityTrace.Asked _, AuthorityTrace.PlaceAsked _, AuthorityTrace.PlaceAnswered _ -> {}
        }
    }

    // ---- enrolment

    public void hear(EnrolmentInput input) {
        if (running != null) {
            running.enrolment().step(host.nowMs(), input, this::perform);
        }
    }

    private void perform(EnrolmentEffect effect) {
        switch (effect) {
            case EnrolmentEffect.Join(var ring, var state) -> adopt(ring, state);
            case EnrolmentEffect.Adopt(var ring, var state) -> adopt(ring, state);
            case EnrolmentEffect.ToNode(NodeInput input) -> host.take(input);
            case EnrolmentEffect.Known() -> {
                volume.anew = false;
                registered = true;
            }
            case EnrolmentEffect.FallSilent() -> host.fallSilent();
            case EnrolmentEffect.ForgetPast() -> volume.formerStates.clear();
            case EnrolmentEffect.ProposeRecovery(long generation) ->
                life.takeAfter(0, () -> submit(0, 0, new Command.Recover(generation, List.of(volume.node))));
            case EnrolmentEffect.End end -> end(end);
        }
    }

    /** An older state than the one that registers a new volume would say that the empty node is complete. */
    private void adopt(Ring ring, AuthorityState state) {
        AuthorityChecker.law(
                !volume.replaces || volume.isKnownTo(state), "%s serves before its new volume is known", this);
        host.adopt(durable().index(), ring, state);
    }

    private void end(EnrolmentEffect.End end) {
        host.tell(() -> "leaves the authority: " + end);
        Volume former = volume;
        replace(
                switch (end) {
                    case EnrolmentEffect.Forsake _ -> volume.successor(shells.mintVolume());
                    case EnrolmentEffect.Rename(NodeId id) -> volume.of(id);
                    case EnrolmentEffect.Supersede(long generation) -> volume.in(generation);
                    case EnrolmentEffect.KeepRetirement(), EnrolmentEffect.StartOver() ->
                        Volume.blank(shells.mintNode(address), shells.mintVolume());
                    // A simulated recovery forgets no move, so it has no leftovers.
                    case EnrolmentEffect.Stay(), EnrolmentEffect.KeepLeftovers _ ->
                        throw new Violation(this + " is shut out: " + end);
                });
        if (!volume.id.equals(former.id)) {
            host.onEmptied();
        }
        host.restart();
    }

    String described() {
        AuthorityGroup now = group();
        return this + " on " + volume + (registered ? " registered" : " waits: " + waits) + "; "
                + (now == null ? "down" : now.log() + ", " + now.log().configuration() + "; " + now.authority());
    }

    @Override
    public String toString() {
        return "node " + address;
    }
}
