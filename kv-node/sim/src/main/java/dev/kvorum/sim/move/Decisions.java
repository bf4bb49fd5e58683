package dev.kvorum.sim.move;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.ring.change.Weights;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The authority as the exhaustive search of a shard move sees it. It holds the state, computed by the production rules,
 * and the list of updates that the authority has published to the nodes. There is one shard on nodes 0, 1 and 2, whose
 * last replica moves to node 3. Equal instances are the same object, so that states of the search compare quickly.
 */
final class Decisions {

    static final int FACTOR = 3;
    static final List<RingNode> NODES = IntStream.rangeClosed(0, FACTOR)
            .mapToObj(node ->
                    new RingNode(new NodeId(0, 0, node), "node-" + node, "zone", 1, "host", new Ports(1, 2, 3, 4, 5)))
            .toList();

    /**
     * One row of the moving shard, as the authority sends it to the nodes.
     *
     * @param isSettled whether the barrier of its epoch has passed
     * @param voters {@link Row#voters} as a bit mask; kept because the search asks for it in every step
     * @param incomplete the same for {@link Row#incomplete}
     */
    record View(Row row, boolean isSettled, int voters, int incomplete) {
        View(Row row, boolean isSettled) {
            this(row, isSettled, mask(row.voters()), mask(row.incomplete()));
        }

        private static int mask(Collection<NodeId> nodes) {
            return nodes.stream().mapToInt(node -> 1 << node.low()).sum();
        }
    }

    private record Identity(List<View> views, ShardState shard, RingTarget target, long volumes, int featureLevel) {}

    final List<View> views;
    private final AuthorityState state;
    private final Map<Identity, Decisions> known;
    private final Map<Command, Decisions> successors = new HashMap<>();
    private @Nullable Decisions trimmed;

    private Decisions(AuthorityState state, List<View> views, Map<Identity, Decisions> known) {
        this.state = state;
        this.views = views;
        this.known = known;
    }

    static Decisions first(int featureLevel) {
        var document = new Bootstrap(
                "searched",
                1,
                1,
                FACTOR,
                Level.QUORUM,
                Level.QUORUM,
                Durability.FSYNC,
                NODES.subList(0, FACTOR),
                List.of(id(0)),
                List.of(BucketSettings.named(Bootstrap.DEFAULT_BUCKET)));
        Decisions decided = new Decisions(Rules.found(document), List.of(), new HashMap<>());
        for (int node = 0; node < NODES.size(); node++) {
            decided = decided.after(new Command.Register(start(node, 1)));
        }
        return decided.after(new Command.RaiseFeatureLevel(featureLevel)).movingTo(FACTOR);
    }

    static NodeId id(int node) {
        return NODES.get(node).id();
    }

    private static Start start(int node, int volume) {
        return new Start(
                "searched",
                1,
                NODES.get(node),
                new VolumeStart(new VolumeId(volume, node), 1, 1, 0),
                Feature.KNOWN_LEVEL);
    }

    ShardState shard() {
        return state.shards().getFirst();
    }

    boolean awaitsAllReplicas() {
        return !state.features().contains(Feature.MOVES_BESIDE_SILENT_NODES);
    }

    boolean isDone() {
        return state.history().running() == null;
    }

    /**
     * The state after a command that places the shard on nodes 0, 1 and the given one. The shard starts on nodes 0, 1
     * and 2, so passing 2 cancels a running move.
     */
    Decisions movingTo(int node) {
        Weights nodes = Weights.of(List.of(NODES.get(0), NODES.get(1), NODES.get(node)));
        return after(new Command.ChangeRing(
                "any", "any", 0, new RingTarget(nodes, List.of(List.of(id(0), id(1), id(node))))));
    }

    Decisions onNewVolume(int node) {
        return after(new Command.NewVolume(start(node, 2), new Proof.Counter(volume(node), 2)));
    }

    Decisions onBarrierPassed(int node, long epoch) {
        return after(new Command.BarrierPassed(id(node), volume(node), List.of(new ShardEpoch(0, epoch))));
    }

    Decisions onCopiedOrDeleted(int node, long epoch) {
        return after(new Command.Rebuilt(id(node), volume(node), List.of(new ShardEpoch(0, epoch))));
    }

    private VolumeId volume(int node) {
        return Objects.requireNonNull(
                        Objects.requireNonNull(state.node(id(node))).registered())
                .volume();
    }

    private Decisions after(Command command) {
        return successors.computeIfAbsent(command, this::apply);
    }

    private Decisions apply(Command command) {
        long index = state.epoch();
        AuthorityState next = Rules.standard()
                .apply(state, index, new Submission(new CommandId(state.featureLevel(), index), index, 0, command))
                .state();
        ShardState shard = next.shards().getFirst();
        View view = new View(shard.row(), shard.isSettled());
        List<View> told = new ArrayList<>(views);
        if (!told.contains(view)) {
            told.add(view);
        }
        return of(next, told);
    }

    /**
     * A copy of this state without the oldest row that the authority has sent to the nodes. The model checker drops a
     * row once all nodes have a newer one, so that states which differ only in the past are equal.
     */
    Decisions trimmed() {
        if (trimmed == null) {
            trimmed = of(state, List.copyOf(views.subList(1, views.size())));
        }
        return trimmed;
    }

    private Decisions of(AuthorityState next, List<View> told) {
        long volumes = next.nodes().values().stream()
                .filter(node -> node.registered() != null)
                .mapToLong(node -> 1L + node.former().size())
                .sum();
        var identity =
                new Identity(told, next.shards().getFirst(), next.history().target(), volumes, next.featureLevel());
        return known.computeIfAbsent(identity, first -> new Decisions(next, told, known));
    }
}
