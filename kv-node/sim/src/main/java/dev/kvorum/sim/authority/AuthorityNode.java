package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Life;
import dev.kvorum.sim.engine.Victim;
import dev.kvorum.sim.engine.Violation;
import java.util.function.Supplier;

/** A simulated node without data, for faults that are aimed at the authority. */
final class AuthorityNode implements Victim, AuthorityShell.Host {

    final AuthorityShell shell;
    private final AuthorityWorld world;
    private final int address;
    private final Dice dice;
    private final Life<Action> life;
    private long clockAheadMs;

    AuthorityNode(AuthorityWorld world, int address, Dice dice) {
        this.world = world;
        this.address = address;
        this.dice = dice;
        life = new Life<>(world.schedule(), Action::run);
        shell = new AuthorityShell(world.shells(), AuthorityWorld.place(address), life, this, dice.split());
    }

    int address() {
        return address;
    }

    Volume volume() {
        return shell.volume();
    }

    boolean isUp() {
        return life.isRunning();
    }

    /** Whether the node must stay down until {@link #comeBack}. */
    boolean isAway() {
        return shell.away;
    }

    // ---- life

    /** These nodes do not greet, so the simulator tells them of a later generation, and that they are an old copy. */
    @Override
    public void start() {
        if (isUp() || isAway()) {
            return;
        }
        life.begin();
        if (world.highestSeenOf(volume()) > volume().syncedCommit) {
            tell(() -> "is an older copy than others have seen");
            shell.replace(volume().successor(world.mintVolume()));
        }
        volume().generation =
                Math.max(volume().generation, world.checker().latest().charter().generation());
        shell.open(1);
        shell.begin();
        watchMembers();
    }

    private void watchMembers() {
        life.takeAfter(dice.between(0L, 2_000_000L), () -> {
            shell.onMembers(world.alive());
            watchMembers();
        });
    }

    @Override
    public void kill() {
        life.end();
        shell.onKilled();
    }

    @Override
    public void losePower() {
        life.end();
        shell.onPowerLost();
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
        shell.slowDisk(factor);
    }

    void jump(long aheadMs) {
        clockAheadMs += aheadMs;
    }

    /** Ends the process. The node stays down until {@link #comeBack}. */
    void leave() {
        losePower();
        shell.away = true;
    }

    void comeBack() {
        shell.away = false;
        start();
    }

    /** Cuts the node's power and gives it another volume. The caller starts the node again. */
    void replace(Volume other) {
        losePower();
        shell.replace(other);
    }

    // ---- inputs

    void receive(ConsensusPacket packet, VolumeId sender, long senderSynced) {
        if (isUp()) {
            volume().witness(sender, senderSynced);
            life.take(() -> shell.step(new AuthorityGroupInput.PacketReceived(packet)));
        }
    }

    void receive(NodeId from, AuthorityMessage message) {
        life.take(() -> shell.step(new AuthorityGroupInput.MessageReceived(from, message)));
    }

    // ---- what the shell asks for

    @Override
    public long nowMs() {
        return 1_000_000 + world.schedule().nowMs() + clockAheadMs;
    }

    @Override
    public void send(NodeId to, ControlMessage message) {
        if (message instanceof ControlMessage.LogPacket(ConsensusPacket packet)) {
            world.send(this, packet);
        } else {
            world.send(this, to, ((ControlMessage.Command) message).message());
        }
    }

    @Override
    public void call(String host, ControlMessage message) {
        world.call(this, host, ((ControlMessage.Command) message).message());
    }

    @Override
    public void adopt(long index, Ring ring, AuthorityState state) {
        life.takeAfter(dice.between(1_000L, 300_000L), () -> shell.settle(ring.epoch()));
    }

    @Override
    public void take(NodeInput input) {
        tell(() -> "hears " + input);
    }

    @Override
    public void fallSilent() {
        throw new Violation(this + " is retired, although it holds shards");
    }

    @Override
    public void restart() {
        life.after(1_000, () -> {
            losePower();
            start();
        });
    }

    @Override
    public void onEmptied() {
        tell(() -> "has an empty volume");
    }

    @Override
    public void onAnswered(long ticket, long index, CommandResult answer) {
        if (ticket > 0) {
            world.clients().onAnswered(ticket, index, answer);
        }
    }

    @Override
    public void tell(Supplier<String> line) {
        if (world.trail().tells()) {
            world.tell(this + " " + line.get());
        }
    }

    @Override
    public String toString() {
        return "node " + address + " on " + volume();
    }
}
