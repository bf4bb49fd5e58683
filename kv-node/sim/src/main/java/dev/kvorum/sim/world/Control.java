package dev.kvorum.sim.world;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.Greetings;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.sim.authority.AuthorityShell;
import dev.kvorum.sim.authority.Volume;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Life;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects a simulated node's member of the authority to its links, its membership and its lanes. */
final class Control implements AuthorityShell.Host {

    private static final long INVITE_US = 100_000;

    /** So long that a node mostly has to find the leader by itself. */
    private static final long INVITE_AGAIN_US = 15_000_000;

    private static final long FAREWELL_US = 2_000_000;

    final AuthorityShell shell;
    private final Node node;
    private final World world;
    private final Dice dice;
    private @Nullable ControlLinks links;

    /** The state that is on its way to the lanes. */
    private @Nullable Decided coming;

    private boolean silent;
    private boolean emptied;

    Control(Node node, Life<Action> life, Dice dice) {
        this.node = node;
        this.world = node.world();
        this.dice = dice;
        this.shell = new AuthorityShell(world.authority(), node.place(), life, this, dice.split());
    }

    /** Null while no process listens. */
    @Nullable
    ControlLinks links() {
        return links;
    }

    Greetings greetings() {
        return Objects.requireNonNull(links).greetings;
    }

    /** Whether this process knows that its node is retired. */
    boolean isSilent() {
        return silent;
    }

    /** Called when the process has opened its disk. On an empty volume, it first waits for an invitation. */
    void begin() {
        Volume volume = shell.volume();
        Invitation invitation = volume.isBlank() ? anyInvitation() : volume.invitation();
        if (volume.isBlank()) {
            if (invitation == null) {
                node.later(INVITE_US, this::begin);
                return;
            }
            volume.accept(invitation);
        }
        var greetings = new Greetings(
                shell.open(world.featureLevel()),
                world.document(),
                volume,
                input -> node.later(0, () -> shell.hear(input)));
        links = new ControlLinks(node, greetings);
        shell.begin();
        introduce(invitation);
    }

    private @Nullable Invitation anyInvitation() {
        return dice.pick(world.nodes()).authority().invitation();
    }

    /** The operator invites a node again if it does not get in, because all nodes that it knows may have left. */
    private void introduce(@Nullable Invitation invitation) {
        if (invitation != null && !shell.isRegistered()) {
            shell.step(greetings().meet(invitation.nodes()));
        }
        node.later(INVITE_AGAIN_US, () -> introduce(anyInvitation()));
    }

    /** Called when the process has ended. */
    void end() {
        links = null;
        coming = null;
        silent = false;
        if (emptied) {
            emptied = false;
            node.loseData();
        }
    }

    @Override
    public long nowMs() {
        return node.nowMs();
    }

    @Override
    public void send(NodeId to, ControlMessage message) {
        Objects.requireNonNull(links).send(to, message);
    }

    @Override
    public void call(String host, ControlMessage message) {
        Objects.requireNonNull(links).call(host, message);
    }

    @Override
    public void adopt(long index, Ring ring, AuthorityState state) {
        greetings().adopt(ring, state);
        Objects.requireNonNull(links).judgeAgain();
        Decided decided = Decided.of(index, ring, state);
        if (!node.isServing()) {
            node.join(node.has(ShellFlaw.STALE_RING_AFTER_RESTART) ? world.founded() : decided);
            return;
        }
        if (coming == null) {
            node.later(world.decisions().lagUs(dice), this::handToLanes);
        }
        coming = decided;
    }

    private void handToLanes() {
        Decided decided = Objects.requireNonNull(coming);
        coming = null;
        node.adopt(decided);
    }

    @Override
    public void take(NodeInput input) {
        node.take(input);
    }

    @Override
    public void fallSilent() {
        silent = true;
    }

    @Override
    public void restart() {
        node.later(dice.between(1_000L, silent ? FAREWELL_US : 50_000L), () -> {
            node.kill();
            node.start();
        });
    }

    @Override
    public void onEmptied() {
        emptied = true;
    }

    @Override
    public void tell(Supplier<String> line) {
        world.tell(node, line);
    }
}
