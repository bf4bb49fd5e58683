package dev.kvorum.sim.world;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.sim.course.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Bootstraps and resizes a cluster as the operator does. Each step lets virtual time pass until it is done. */
public final class Scaling {

    private static final long STEP_US = 200_000;
    private static final long ASK_AGAIN_US = 1_000_000;

    private final World world;
    private final List<Node> first;
    private final Supplier<Patience> patience;

    /** @param first the nodes that bootstrap the cluster, and stay in it */
    public Scaling(World world, List<Node> first, Supplier<Patience> patience) {
        this.world = world;
        this.first = first;
        this.patience = patience;
    }

    public void bootstrap() {
        start(first);
        decide(
                () -> new Command.RaiseFeatureLevel(Feature.KNOWN_LEVEL),
                () -> state().featureLevel() == Feature.KNOWN_LEVEL);
        decide(
                () -> new Command.OpenSession("simulator"),
                () -> state().session().number() > 0);
        until(
                "all nodes follow the log",
                () -> first.stream()
                        .allMatch(node -> node.authority().members().all().size() == first.size()));
    }

    public void start(List<Node> nodes) {
        nodes.forEach(Node::start);
        until(
                "all nodes serve",
                () -> nodes.stream()
                        .allMatch(node -> node.answers() && node.authority().isRegistered()));
    }

    public void beginMovesTo(List<Node> owners) {
        Weights weights =
                Weights.of(owners.stream().map(node -> entry(node).node()).toList());
        decide(
                () -> {
                    RingChange running = state().history().running();
                    return RingPlan.of(state(), weights).command(running == null ? "" : running.id(), 0);
                },
                () -> state().owners().equals(weights));
    }

    public void awaitMoves() {
        until("the shards have moved", () -> state().history().running() == null);
    }

    public void moveTo(List<Node> owners) {
        beginMovesTo(owners);
        awaitMoves();
    }

    public void retire(List<Node> emptied) {
        List<Node> leaving = new ArrayList<>(emptied);
        until("the emptied nodes are retired", () -> {
            leaving.stream().filter(node -> state().isRetired(node.id())).forEach(Node::killForGood);
            leaving.removeIf(node -> state().isRetired(node.id()));
            leaving.forEach(node -> submit(new Command.Retire(
                    node.id(), Objects.requireNonNull(entry(node).registered()).volume())));
            return leaving.isEmpty();
        });
    }

    private void decide(Supplier<Command> command, BooleanSupplier isDone) {
        patience.get().until("a command is decided", ASK_AGAIN_US, () -> {
            if (!isDone.getAsBoolean()) {
                submit(command.get());
            }
            return isDone.getAsBoolean();
        });
    }

    private void submit(Command command) {
        long session =
                command instanceof Command.OpenSession ? 0 : state().session().number();
        first.getLast().authority().submit(0, session, command);
    }

    private NodeEntry entry(Node node) {
        return Objects.requireNonNull(state().node(node.id()));
    }

    private AuthorityState state() {
        return world.authority().latest();
    }

    private void until(String what, BooleanSupplier holds) {
        patience.get().until(what, STEP_US, holds);
    }
}
