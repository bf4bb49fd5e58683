package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.command.Answer;
import dev.kvorum.core.authority.command.Cause;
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
import dev.kvorum.core.node.data.Rows;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Stands in for the authority in a simulation. It runs the authority's real rules without a log, so each command takes
 * effect at once. Nodes hear of a decision at different times, some only from other nodes.
 *
 * <p>It registers new volumes for lost ones, and declares and changes buckets. It lets shards that may have lost writes
 * serve again, as an administrator would. It collects the reports of nodes that have passed a shard's barrier or have
 * copied its data.
 */
public final class RowOracle implements Oracle {

    private final World world;
    private final Dice dice;
    private final Rules rules = Rules.standard();
    private final List<VolumeStart> volumes = new ArrayList<>();
    private final TreeSet<Integer> following = new TreeSet<>();
    private final List<Node> waiting = new ArrayList<>();
    private final TreeMap<Integer, Long> excusedUs = new TreeMap<>();
    private final TreeMap<Long, AuthorityState> told = new TreeMap<>();
    private AuthorityState state = AuthorityState.EMPTY;
    private Decided newest;
    private long index;
    private int volumesToLose;
    private boolean finishing;
    private long volumeLostUs;
    private long diskFailedUs = -1;
    /**
     * Longest delay until a decision of the authority reaches a node, or 0 for no limit. Without a limit, a node may
     * miss decisions and hear of them only from other nodes. A limit is set when shards first move, because a move
     * proceeds only after the replicas have learned of each of its stages.
     */
    private long mostLagUs;

    RowOracle(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.volumesToLose = dice.of(1, 2, 2, 4);
        this.newest = world.founded();
        apply(new Command.Found(world.document()));
        for (Node node : world.nodes()) {
            volumes.add(new VolumeStart(mint(), 1, dice.any(), 0));
            apply(new Command.Register(start(node)));
        }
        this.newest = decided();
        told.put(world.founded().number(), state);
    }

    private VolumeId mint() {
        return new VolumeId(dice.any(), dice.any());
    }

    private Start start(Node node) {
        var place = Objects.requireNonNull(world.founding().node(node.id()));
        return new Start(world.founding().clusterId(), 1, place, volumes.get(node.index()), Feature.KNOWN_LEVEL);
    }

    private Answer apply(Command command) {
        CommandId id = new CommandId(dice.any(), dice.any());
        Rules.Applied applied = rules.apply(state, ++index, new Submission(id, index, 0, command));
        if (mostLagUs > 0) {
            MoveLaws.check(state, applied.state(), world.nodes());
        }
        state = applied.state();
        return applied.answer();
    }

    private void must(Command command) {
        Answer answer = apply(command);
        if (answer instanceof Answer.Refused) {
            throw new IllegalStateException("the authority refused " + command + ": " + answer);
        }
    }

    // ---- decisions

    @Override
    public void strike(Fault fault, Node node) {
        switch (fault) {
            case NEW_VOLUME -> loseVolumeOrWait(node);
            case NEW_BUCKET -> declare();
            case NEW_LEVELS -> alter();
            case NEW_RING -> changeRing();
            case SPLIT_SHARDS -> split();
            default -> accept();
        }
    }

    boolean changesRing() {
        return state.history().running() != null;
    }

    private void changeRing() {
        mostLagUs = mostLagUs == 0 ? dice.of(2_000, 20_000, 20_000, 200_000) : mostLagUs;
        if (world.healing().has(Feature.STREAMS)) {
            must(new Command.RaiseFeatureLevel(Feature.STREAMS.level()));
        }
        RingWishes.draw(state, dice).forEach(this::must);
        tell();
    }

    /**
     * Doubles the number of shards. The authority refuses that while shards are moving, so this method tries again
     * until the moves have ended.
     */
    private void split() {
        int shards = state.shards().size();
        if (changesRing() && !finishing) {
            world.schedule().after(50_000, this::split);
        } else if (!finishing && shards <= 16 && apply(new Command.SplitShards(2 * shards)) instanceof Answer.Done) {
            new TreeMap<>(excusedUs).forEach((shard, untilUs) -> excusedUs.put(shard + shards, untilUs));
            tell();
        }
    }

    /**
     * Destroys a node's volume. In runs in which shards move, half of the calls wait until a move is in a randomly
     * chosen stage, and then hit its source or target. The stages are so short that a loss at a random time would
     * seldom hit one.
     */
    private void loseVolumeOrWait(Node node) {
        if (mostLagUs > 0 && dice.chance(500)) {
            ambush(dice.pick(List.of(Move.Stage.values())));
        } else {
            loseVolume(node);
        }
    }

    private void ambush(Move.Stage stage) {
        Optional<Move> move = newest.rows().stream()
                .map(Row::move)
                .filter(any -> any != null && any.stage() == stage)
                .findFirst();
        if (!finishing && move.isEmpty()) {
            world.schedule().after(2_000, () -> ambush(stage));
        } else if (!finishing) {
            NodeId victim = dice.chance(500) ? move.get().source() : move.get().target();
            world.nodes().stream().filter(node -> node.id().equals(victim)).forEach(this::loseVolume);
        }
    }

    private void loseVolume(Node node) {
        if (volumesToLose > 0 && replaceVolume(node)) {
            volumesToLose--;
            diskFailedUs = world.schedule().nowUs();
        }
    }

    /**
     * Replaces a node's disk by an empty one. Returns false and does nothing if some shard would be left without a
     * complete replica, because then there would be nothing to check.
     */
    public boolean replaceVolume(Node node) {
        if (waiting.contains(node) || !othersAreComplete(node.id())) {
            return false;
        }
        waiting.add(node);
        node.loseVolume();
        volumeLostUs = world.schedule().nowUs();
        long backUs = dice.between(10_000L, dice.of(100_000, 1_000_000, 5_000_000));
        if (dice.chance(400)) {
            world.schedule().after(dice.between(0L, backUs), () -> declareLost(node));
        }
        world.schedule().after(backUs, () -> begin(node));
        return true;
    }

    private boolean othersAreComplete(NodeId node) {
        for (ShardState shard : state.shards()) {
            List<NodeId> complete = new ArrayList<>(shard.row().voters());
            Move move = shard.row().move();
            if (move != null
                    && (move.involves(node) || waiting.stream().map(Node::id).anyMatch(move::involves))) {
                complete.removeIf(move::involves);
            }
            waiting.forEach(gone -> complete.remove(gone.id()));
            complete.remove(node);
            if (complete.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private void declareLost(Node node) {
        if (waiting.contains(node)) {
            must(new Command.DeclareLost(node.id(), volumes.get(node.index()).volume(), Cause.VOLUME_GONE));
            tell();
        }
    }

    private void begin(Node node) {
        if (!waiting.remove(node)) {
            return;
        }
        VolumeStart former = volumes.get(node.index());
        volumes.set(node.index(), new VolumeStart(mint(), 1, dice.any(), 0));
        must(new Command.NewVolume(start(node), new Proof.Counter(former.volume(), former.boot() + 1)));
        tell();
        node.begin(newest);
    }

    private void declare() {
        if (state.buckets().size() <= 3) {
            must(new Command.DeclareBucket(
                    bucket("bucket-" + state.buckets().size(), state.charter().factor())));
            tell();
        }
    }

    private void alter() {
        BucketSettings former = dice.pick(
                state.buckets().stream().filter(bucket -> !bucket.isLed()).toList());
        must(new Command.AlterBucket(
                bucket(former.name(), former.write().of(state.charter().factor()))));
        tell();
    }

    private BucketSettings bucket(String name, int mostWrite) {
        int factor = state.charter().factor();
        int write = dice.between(dice.chance(700) ? Math.min(mostWrite, factor / 2 + 1) : 1, mostWrite);
        int read = dice.between(factor - write + 1, dice.chance(700) ? factor - write + 1 : factor);
        return new BucketSettings(
                name,
                BucketSettings.Mode.QUORUM,
                BucketSettings.Conflict.SIBLINGS,
                Level.exactly(read),
                Level.exactly(write),
                false);
    }

    private void accept() {
        for (ShardState shard : state.shards()) {
            if (shard.loss() == Loss.POSSIBLE) {
                must(new Command.AcceptLoss(shard.shard(), shard.epoch()));
                excusedUs.put(shard.shard(), Long.MAX_VALUE);
            }
        }
        tell();
    }

    @Override
    public void finish() {
        finishing = true;
        List.copyOf(waiting).forEach(this::begin);
        accept();
        excuseNoMore();
    }

    // ---- telling the nodes

    private Decided decided() {
        var rows = Rows.of(state.epoch() == newest.ring().epoch() ? newest.ring() : state.ring(), state);
        told.put(index, state);
        return new Decided(index, rows.ring(), rows.buckets(), rows.rows(), rows.unsettled());
    }

    private void tell() {
        newest = decided();
        Decided decided = newest;
        for (Node node : world.nodes()) {
            if (mostLagUs > 0) {
                follow(node);
            } else if (finishing || dice.chance(700)) {
                world.schedule()
                        .after(
                                dice.between(0L, dice.of(50_000, 3_000_000)),
                                () -> node.rows().adopt(decided));
            }
        }
    }

    /** Sends the newest ring and buckets to a node that has older ones. Tries again until the node has them. */
    private void follow(Node node) {
        if (node.decided().number() < newest.number() && following.add(node.index())) {
            long mostUs = finishing || !node.answers() ? 20_000 : mostLagUs;
            world.schedule().after(dice.between(mostUs / 20, mostUs), () -> {
                following.remove(node.index());
                node.rows().adopt(newest);
                follow(node);
            });
        }
    }

    @Override
    public Decided newest() {
        return newest;
    }

    @Override
    public void tellAllBut(Node one) {
        world.nodes().forEach(node -> node.rows().adopt(newest));
    }

    @Override
    public void onSettled(Node node, long epoch) {
        VolumeId volume = volumes.get(node.index()).volume();
        world.schedule().after(world.network().delayUs(), () -> {
            List<ShardEpoch> passed = new ArrayList<>();
            for (ShardState shard : state.shards()) {
                if (shard.epoch() <= epoch && shard.awaited().contains(node.id())) {
                    passed.add(new ShardEpoch(shard.shard(), shard.epoch()));
                }
            }
            boolean wasSettled = isSettled();
            apply(new Command.BarrierPassed(node.id(), volume, passed));
            excuseNoMore();
            if ((isSettled() && !wasSettled) || (mostLagUs > 0 && hasNews())) {
                tell();
            }
        });
    }

    @Override
    public void onRebuilt(Node node, int shard, long epoch) {
        VolumeId volume = volumes.get(node.index()).volume();
        world.schedule().after(world.network().delayUs(), () -> {
            apply(new Command.Rebuilt(node.id(), volume, List.of(new ShardEpoch(shard, epoch))));
            tell();
        });
    }

    private boolean hasNews() {
        return !state.unsettled().equals(newest.unsettled()) || !state.rows().equals(newest.rows());
    }

    private void excuseNoMore() {
        excusedUs.replaceAll((shard, untilUs) ->
                untilUs == Long.MAX_VALUE && state.shards().get(shard).isSettled()
                        ? world.schedule().nowUs()
                        : untilUs);
    }

    @Override
    public long volumeLostUs() {
        return volumeLostUs;
    }

    @Override
    public boolean isSettled() {
        return state.shards().stream().allMatch(ShardState::isSettled);
    }

    @Override
    public long excusedUntilUs(int shard) {
        return excusedUs.getOrDefault(shard, 0L);
    }

    // ---- for the control loops

    /** The state of the authority from which this decision was taken. */
    public AuthorityState stateOf(Decided decided) {
        return Objects.requireNonNull(told.get(decided.number()));
    }

    /** The lowest R that the bucket has had from this decision on. */
    public int lowestReadSince(Decided decided, int bucket) {
        return told.tailMap(decided.number()).values().stream()
                .mapToInt(later ->
                        later.buckets().get(bucket).read().of(later.charter().factor()))
                .min()
                .orElseThrow();
    }

    public VolumeId volumeOf(Node node) {
        return volumes.get(node.index()).volume();
    }

    /** Whether the node's disk is empty, and the authority has not registered the new volume yet. */
    public boolean hasLostVolume(Node node) {
        return waiting.contains(node);
    }

    /** The virtual time at which a volume was last lost without its node's decision; -1 if none was. */
    public long diskFailedUs() {
        return diskFailedUs;
    }
}
