package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityEffect;
import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.AuthorityTrace;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupEffect;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.Enrolment;
import dev.kvorum.core.node.EnrolmentEffect;
import dev.kvorum.core.node.EnrolmentInput;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Life;
import dev.kvorum.sim.engine.Victim;
import dev.kvorum.sim.engine.Violation;
import org.jspecify.annotations.Nullable;

/** A simulated node: its address, its disk, and the process that runs its part of the authority. */
final class AuthorityNode implements Victim {

    private final AuthorityWorld world;
    private final int address;
    private final Dice dice;
    private final VolumeDisk disk;
    private final Life<AuthorityGroupInput> life;
    private Volume volume;
    private @Nullable AuthorityGroup group;
    private @Nullable Enrolment enrolment;
    private boolean registered;
    private boolean away;
    private long clockAheadMs;
    private long settledEpoch;
    private String waits = "for an answer";

    AuthorityNode(AuthorityWorld world, int address, Volume volume, Dice dice) {
        this.world = world;
        this.address = address;
        this.volume = volume;
        this.dice = dice;
        life = new Life<>(world.schedule(), this::step);
        disk = new VolumeDisk(this, world.settings().syncMostUs(), dice.split());
    }

    int address() {
        return address;
    }

    Volume volume() {
        return volume;
    }

    VolumeDisk disk() {
        return disk;
    }

    boolean isUp() {
        return group != null;
    }

    boolean isRegistered() {
        return group != null && registered;
    }

    /** This node's part of the authority; null while the process is down. */
    @Nullable
    AuthorityGroup group() {
        return group;
    }

    /** Whether the node runs and believes that it is the leader. */
    boolean leads() {
        return group != null && !life.isPaused() && group.log().role() == Role.LEADER;
    }

    /** Whether the node must stay down until {@link #comeBack}. */
    boolean isAway() {
        return away;
    }

    private long nowMs() {
        return 1_000_000 + world.schedule().nowMs() + clockAheadMs;
    }

    // ---- life

    @Override
    public void start() {
        if (group != null || away) {
            return;
        }
        life.begin();
        volume.boot++;
        if (world.highestSeenOf(volume) > volume.syncedCommit) {
            world.tell(this + " is an older copy than others have seen");
            volume = emptyVolume();
            volume.boot++;
        }
        registered = false;
        settledEpoch = 0;
        enrolment = volume.enrolment(world.checker().latest());
        world.checker().onStart(toString(), volume);
        world.checker().log().onStart(address, volume);
        AuthorityGroup begun = process();
        group = begun;
        begun.begin(nowMs(), volume.saved(), volume.damage, this::perform);
        laterInThisLife(dice.between(0L, AuthorityGroup.TICK_MS * 1_000L), this::tick);
    }

    private AuthorityGroup process() {
        return new AuthorityGroup(
                new Consensus(0, volume.replica(), world.settings().log(), dice.splitSource()),
                new Authority(
                        volume.arrival(AuthorityWorld.place(address), dice.any()),
                        world.document(),
                        volume.state,
                        world.settings().authority(),
                        dice.splitSource()));
    }

    @Override
    public void kill() {
        if (group != null) {
            end();
            disk.tear();
        }
    }

    @Override
    public void losePower() {
        if (group != null) {
            end();
            disk.crash(0);
        }
    }

    private void end() {
        life.end();
        group = null;
    }

    @Override
    public void pause() {
        life.pause();
    }

    @Override
    public void resume() {
        life.resume();
    }

    @Override
    public void slowDisk(int factor) {
        disk.slow(factor);
    }

    void jump(long aheadMs) {
        clockAheadMs += aheadMs;
    }

    /** Ends the process. The node stays down until {@link #comeBack}. */
    void leave() {
        losePower();
        away = true;
    }

    void comeBack() {
        away = false;
        start();
    }

    // ---- volumes

    /** Cuts the node's power and gives it another volume. The caller starts the node again. */
    void replace(Volume other) {
        losePower();
        volume = other;
    }

    private Volume emptyVolume() {
        return Volume.anew(volume.node, world.mintVolume());
    }

    private void comeAgain(Volume other) {
        laterInThisLife(1_000, () -> {
            replace(other);
            start();
        });
    }

    // ---- inputs

    void laterInThisLife(long us, Action action) {
        life.after(us, action);
    }

    private void tick() {
        input(new AuthorityGroupInput.Tick());
        if (dice.chance(50)) {
            input(new AuthorityGroupInput.MembersChanged(new AuthorityInput.MembersChanged(world.alive())));
        }
        laterInThisLife(AuthorityGroup.TICK_MS * 1_000L, this::tick);
    }

    void receive(ConsensusPacket packet, String sender, long senderSynced) {
        if (group != null) {
            volume.seen.merge(sender, senderSynced, Math::max);
            input(new AuthorityGroupInput.PacketReceived(packet));
        }
    }

    void receive(NodeId from, AuthorityMessage message) {
        input(new AuthorityGroupInput.MessageReceived(from, message));
    }

    void submit(long ticket, long session, Command command) {
        input(new AuthorityGroupInput.Submit(new AuthorityInput.Submit(ticket, session, command)));
    }

    /** Called when a disk write of the node's Raft replica is synced. The replica awaits {@code opId}, unless 0. */
    void onStored(long opId) {
        if (opId > 0) {
            input(new AuthorityGroupInput.Stored(opId));
        }
    }

    void onDurable(AuthorityGroupWrite write) {
        world.checker().log().onDurable(address, volume, write);
    }

    private void input(AuthorityGroupInput input) {
        life.take(input);
    }

    private void step(AuthorityGroupInput input) {
        AuthorityGroup running = group;
        if (running != null) {
            running.step(nowMs(), input, this::perform);
        }
    }

    // ---- effects

    private void perform(AuthorityGroupEffect effect) {
        switch (effect) {
            case AuthorityGroupEffect.SendPacket(ConsensusPacket packet) -> {
                world.checker().log().onSend(address, volume, packet);
                world.send(this, packet);
            }
            case AuthorityGroupEffect.Store(long opId, AuthorityGroupWrite write) -> disk.write(opId, write);
            case AuthorityGroupEffect.Compact(long through) -> disk.compact(through);
            case AuthorityGroupEffect.Decided(AuthorityEffect decided) -> perform(decided);
            case AuthorityGroupEffect.RoleChanged(Role role, long term) -> {
                if (role == Role.LEADER) {
                    world.checker().log().onLeader(volume.replica(), term);
                    world.tell(this + " leads in term " + term);
                }
            }
            case AuthorityGroupEffect.LogLost(String what) -> {
                world.tell(this + " lost its log: " + what);
                hear(new EnrolmentInput.Forgotten(what));
            }
            case AuthorityGroupEffect.LogTrace ignored -> {}
        }
    }

    private void perform(AuthorityEffect effect) {
        switch (effect) {
            case AuthorityEffect.Send(NodeId to, AuthorityMessage message) -> world.send(this, to, message);
            case AuthorityEffect.Call(String host, var ignored, AuthorityMessage message) ->
                world.call(this, host, message);
            case AuthorityEffect.RingChanged(var ring, var state) -> onRing(ring, state);
            case AuthorityEffect.Registered(var answer) -> hear(new EnrolmentInput.Registered(answer));
            case AuthorityEffect.RegistrationRefused(RefusalCode code, String detail) ->
                hear(new EnrolmentInput.Refused(code, detail));
            case AuthorityEffect.RegistrationWaits(RefusalCode code, String reason) -> {
                waits = reason;
                hear(new EnrolmentInput.Waits(code, reason));
            }
            case AuthorityEffect.Answered(long ticket, long index, var answer) ->
                world.clients().onAnswered(ticket, index, answer);
            case AuthorityEffect.Trace(AuthorityTrace event) -> onTrace(event);
            case AuthorityEffect.Unanswered ignored -> {}
            case AuthorityEffect.Propose ignored -> {}
            case AuthorityEffect.ChangeMembers() -> {}
            case AuthorityEffect.Installed ignored -> {}
            case AuthorityEffect.Store ignored -> {}
        }
    }

    private void onRing(Ring ring, AuthorityState state) {
        world.checker().onRing(toString(), state, volume.state.index());
        hear(new EnrolmentInput.Decided(ring, state));
        laterInThisLife(dice.between(1_000L, 300_000L), () -> settle(ring.epoch()));
    }

    private void onTrace(AuthorityTrace event) {
        switch (event) {
            case AuthorityTrace.Applied(long index, var entry, var answer, var after) -> {
                if (world.trail().tells()) {
                    world.tell(this + " applies " + index + " " + entry.command() + ": " + answer);
                }
                world.checker().onApplied(toString(), index, entry, answer, after);
            }
            case AuthorityTrace.InstalledState(long index, var state) ->
                world.checker().onInstalled(toString(), index, state);
            case AuthorityTrace.Asked(Command command) -> {
                if (command instanceof Command.BarrierPassed report) {
                    world.checker().onReport(toString(), report, settledEpoch);
                }
            }
            case AuthorityTrace.PlaceAsked ignored -> {}
            case AuthorityTrace.PlaceAnswered ignored -> {}
        }
    }

    private void settle(long epoch) {
        settledEpoch = Math.max(settledEpoch, epoch);
        input(new AuthorityGroupInput.Settled(epoch));
    }

    // ---- registration with the authority

    private void hear(EnrolmentInput input) {
        Enrolment of = enrolment;
        if (of != null) {
            of.step(nowMs(), input, this::perform);
        }
    }

    private void perform(EnrolmentEffect effect) {
        switch (effect) {
            case EnrolmentEffect.Join(var ring, var state) -> onServes(state);
            case EnrolmentEffect.Adopt(var ring, var state) -> onServes(state);
            case EnrolmentEffect.ToNode(NodeInput input) -> world.tell(this + " hears " + input);
            case EnrolmentEffect.Known() -> {
                volume.anew = false;
                registered = true;
            }
            case EnrolmentEffect.Forsake(String why) -> comeAgain(emptyVolume());
            case EnrolmentEffect.Rename(NodeId id) -> comeAgain(volume.of(id));
            case EnrolmentEffect.Stay(),
                    EnrolmentEffect.FallSilent(),
                    EnrolmentEffect.KeepRetirement(),
                    EnrolmentEffect.StartOver() -> throw new Violation(this + " is refused for good");
            case EnrolmentEffect.Supersede ignored -> throw new Violation(this + " is given up without a recovery");
            case EnrolmentEffect.ForgetPast(), EnrolmentEffect.KeepLeftovers _ ->
                throw new Violation(this + " was shown no former generation");
            case EnrolmentEffect.ProposeRecovery ignored -> throw new Violation(this + " recovers a healthy group");
        }
    }

    /**
     * Checks that a node on a new volume serves only under a state in which that volume is registered, also after
     * restarts. An older state would say that the node is complete in its shards, although their data are gone.
     */
    private void onServes(AuthorityState state) {
        AuthorityChecker.law(
                !volume.replaces || volume.isKnownTo(state), "%s serves before its new volume is known", this);
    }

    /** Describes the state of the node, to find out why a run is stuck. */
    String described() {
        AuthorityGroup now = group;
        return this + (registered ? " registered" : " waits: " + waits) + "; "
                + (now == null ? "down" : now.log() + ", " + now.log().configuration() + "; " + now.authority());
    }

    @Override
    public String toString() {
        return "node " + address + " on " + volume;
    }
}
