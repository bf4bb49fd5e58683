package dev.kvorum.sim;

import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.Clients;
import dev.kvorum.sim.swarm.Chaos;
import dev.kvorum.sim.swarm.WildClocks;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The second phase of a simulated run, in which the cluster must recover. All faults end, but some nodes may stay dead
 * if quorums do not need them. Within one minute of virtual time all requests must have ended, and the live nodes must
 * agree on membership and on the ring. Quorum reads must succeed, and the replicas of each key must hold the same
 * object.
 */
final class Recovery {

    private static final long LIMIT_US = 60_000_000;
    private static final long STEP_US = 10_000;
    private static final long MEMBERS_STEP_US = 250_000;

    private final World world;
    private final Clients clients;
    private final Chaos chaos;
    private final DotChecker checker;
    private final Dice dice;
    private final TreeSet<Integer> dead = new TreeSet<>();
    private final TreeMap<Integer, KvObject> read = new TreeMap<>();
    private @Nullable Patience patience;

    Recovery(World world, Clients clients, Chaos chaos, DotChecker checker, Dice dice) {
        this.world = world;
        this.clients = clients;
        this.chaos = chaos;
        this.checker = checker;
        this.dice = dice;
    }

    /** @param whileAllRun comes when the faults have ended, before any node is killed permanently */
    void run(WildClocks clocks, Action whileAllRun) {
        chaos.stop();
        clocks.end();
        whileAllRun.run();
        patience = new Patience(world.schedule(), LIMIT_US + rateLimitedUs(), world::describe);
        clients.forgive();
        killSome();
        world.schedule().runUntil(world.schedule().nowUs() + dice.between(0L, 1_000_000L));
        clients.stop();
        until("all requests of clients have ended", () -> clients.inFlight() == 0);
        until("all replicas are rebuilt, and all nodes know it (rows)", this::areComplete);
        until("all live nodes hold the same nodes for alive", MEMBERS_STEP_US, this::membersAgree);

        var unread = new Convergence(world, clients.keys(), key -> voters(shardOf(key)), patience);
        unread.awaitEqual(dice);
        readAll();
        until("nothing is in flight or pending in any machine", this::isQuiet);
        until("all replicas vote, and hold the newest entry of their shard (I12)", this::areCurrent);
        if (chaos.decidesRows()) {
            until("all nodes hold the same complete replica for the home", this::homesAgree);
        }
        world.nodes().forEach(this::requireNoLeftovers);
        if (world.nodes().stream().allMatch(Node::answers)) {
            awaitWholeCluster(clocks, unread);
        }
    }

    private void awaitWholeCluster(WildClocks clocks, Convergence unread) {
        until("the authority comes to rest", MEMBERS_STEP_US, world.authority()::areAtRest);
        if (world.healing().has(Feature.SLOW_START)) {
            until("all slow starts have ended", MEMBERS_STEP_US, this::areSteady);
        }
        until("all nodes go by the true time (I17)", clocks::areFollowed);
        unread.awaitCleanDisks(checker);
        if (world.authority().latest().voters().size() > 1 && dice.chance(30)) {
            recoverByForce(dice.pick(world.nodes()));
        }
    }

    private boolean areSteady() {
        return world.nodes().stream()
                .flatMap(node -> node.machines().stream())
                .allMatch(machine -> machine.outlook().isSteady());
    }

    /**
     * Stops all nodes but one, which has applied everything, and recovers the authority from it. Each node that returns
     * must get the new ring while the later ones are still down, and in the end no write may be missing.
     */
    private void recoverByForce(Node survivor) {
        patience = new Patience(world.schedule(), 2 * LIMIT_US, world::describe);
        until("the authority comes to rest", MEMBERS_STEP_US, world.authority()::areAtRest);
        until("the survivor begins a generation", () -> {
            world.nodes().stream().filter(node -> node != survivor).forEach(Node::kill);
            return survivor.authority().recover();
        });
        for (Node node : world.nodes()) {
            node.start();
            until(
                    node + " has the ring of the new generation",
                    () -> node.decided().state().charter().generation() > 1);
        }
        until("the recovered authority comes to rest", MEMBERS_STEP_US, world.authority()::areAtRest);
        readAll();
    }

    private void requireNoLeftovers(Node node) {
        if (node.disk().hasStagedWrites(SlotRange.ALL)) {
            throw new Violation("copy: " + node + " never replays a staged write");
        }
        for (Key key : node.disk().contents().keySet()) {
            if (!chaos.newest().isComplete(shardOf(key), node.id())) {
                throw new Violation("ring: " + node + " keeps " + key + " of a shard that has moved away");
            }
        }
    }

    private void readAll() {
        List<Key> keys = clients.keys();
        for (int i = 0; i < keys.size(); i++) {
            if (isReadable(keys.get(i))) {
                readUntil(i, world.settings().read(), "a quorum read of " + keys.get(i) + " succeeds");
            }
        }
        for (int i = 0; i < keys.size(); i++) {
            if (isReadable(keys.get(i))) {
                converge(i);
            }
        }
    }

    /** What the slowest move's rate limit allows for the fullest disk. A node's lanes share the rate. */
    private long rateLimitedUs() {
        long bytes = world.nodes().stream()
                .mapToLong(node -> node.disk().contents().values().stream()
                        .mapToLong(value -> value.length)
                        .sum())
                .max()
                .orElse(0);
        return chaos.newest().rows().stream()
                .map(Row::move)
                .filter(Objects::nonNull)
                .mapToLong(move -> world.settings().lanes() * bytes * 1_000_000 / move.bytesPerSecond())
                .max()
                .orElse(0);
    }

    private boolean areComplete() {
        return chaos.newest().rows().stream().allMatch(row -> row.incomplete().isEmpty() && row.loss() == Loss.NONE)
                && !chaos.changesRing()
                && chaos.isDecided();
    }

    private int shardOf(Key key) {
        return chaos.newest().ring().shardOf(key.slot());
    }

    /**
     * Kills some nodes for good, but never so many that a quorum is missing. No node is killed while another one still
     * has to merge the writes that it lost in a power failure. That node may need all other replicas.
     */
    private void killSome() {
        var settings = world.settings();
        if (chaos.decidesRows() || !areComplete()) {
            return; // quorums may need every replica, and a change needs the authority
        }
        int spare = settings.factor() - Math.max(settings.read(), settings.write());
        boolean torn = world.nodes().stream().anyMatch(Node::isTorn);
        if (torn || dice.chance(500)) {
            return;
        }
        for (int i = 0; i < spare; i++) {
            Node node = dice.pick(world.nodes());
            if (dead.add(node.index())) {
                node.killForGood();
            }
        }
    }

    private void until(String what, BooleanSupplier holds) {
        until(what, STEP_US, holds);
    }

    private void until(String what, long stepUs, BooleanSupplier holds) {
        Objects.requireNonNull(patience).until(what, stepUs, holds);
    }

    // ---- live nodes and replicas

    private boolean isLiveReplica(Node node, int shard) {
        return chaos.newest().isComplete(shard, node.id()) && !dead.contains(node.index());
    }

    /** Whether at least R replicas of the key's shard are up and complete, so that a quorum read must succeed. */
    private boolean isReadable(Key key) {
        // A recovery by force marks the numbers of buckets that were never declared as deleted.
        return chaos.newest().knowsBucket(key.bucket())
                && !chaos.newest().buckets().get(key.bucket()).isDeleted()
                && voters(shardOf(key)).size() >= world.settings().read();
    }

    private List<Node> voters(int shard) {
        return world.nodes().stream()
                .filter(node -> isLiveReplica(node, shard) && (!node.isTorn() || canMerge(node)))
                .toList();
    }

    /**
     * Whether enough other replicas are left from which this node can get the writes that it may have lost in a power
     * failure.
     */
    private boolean canMerge(Node torn) {
        Decided newest = chaos.newest();
        int factor = world.settings().factor();
        for (ShardEntry entry : newest.ring().entries()) {
            int shard = entry.shard();
            if (newest.isComplete(shard, torn.id())) {
                int most = newest.loss(shard) == Loss.ACCEPTED
                        ? newest.complete(shard).size()
                        : factor;
                long others = world.nodes().stream()
                        .filter(node -> node != torn && isLiveReplica(node, shard))
                        .count();
                if (others < Math.min(most - 1, factor - newest.weakestWrite() + 1)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean membersAgree() {
        List<Node> live = world.nodes().stream()
                .filter(node -> !dead.contains(node.index()))
                .toList();
        List<NodeId> up = live.stream().map(Node::id).toList();
        return live.stream().allMatch(node -> holdsAlive(node, up));
    }

    private static boolean holdsAlive(Node node, List<NodeId> up) {
        var membership = node.membership();
        if (membership == null) {
            return false;
        }
        var view = membership.view();
        return up.stream().allMatch(view::isAlive)
                && view.members().keySet().stream().allMatch(id -> up.contains(id) || !view.isAlive(id));
    }

    // ---- reads that must succeed

    private KvObject readUntil(int number, int replicas, String what) {
        read.remove(number);
        Asking asking = new Asking(number, replicas);
        until(what, asking::isAnswered);
        return Objects.requireNonNull(read.get(number));
    }

    /** Repeats a read through random live nodes until one of them answers. */
    private final class Asking {
        private final int number;
        private final int replicas;
        private boolean asked;

        Asking(int number, int replicas) {
            this.number = number;
            this.replicas = replicas;
        }

        boolean isAnswered() {
            if (read.containsKey(number)) {
                return true;
            }
            if (!asked) {
                ask();
            }
            return false;
        }

        private void ask() {
            Node node = dice.pick(world.nodes());
            if (dead.contains(node.index())) {
                return;
            }
            asked = true;
            clients.read(clients.keys().get(number), replicas, node, this::onRead);
        }

        private void onRead(@Nullable KvObject object) {
            asked = false;
            if (object != null) {
                read.put(number, object);
            }
        }
    }

    /**
     * Reads the key from all replicas again and again, until their disks hold the same object. Such a read repairs
     * replicas whose object differs.
     */
    private void converge(int number) {
        Key key = clients.keys().get(number);
        int all = voters(shardOf(key)).size();
        String what = "the replicas of " + key + " agree";
        KvObject object = readUntil(number, all, what);
        until("stores end", this::isQuiet);
        while (!replicasHold(key, object)) {
            object = readUntil(number, all, what);
            until("stores end", this::isQuiet);
        }
        checker.onEnd(key, object, all);
    }

    private boolean replicasHold(Key key, KvObject object) {
        return voters(shardOf(key)).stream()
                .allMatch(node -> node.disk().object(key).equals(object));
    }

    private boolean isQuiet() {
        return world.nodes().stream()
                .flatMap(node -> node.machines().stream())
                .noneMatch(machine -> machine.operationsInFlight() > 0 || machine.pendingStores() > 0);
    }

    // ---- agreement

    /**
     * Whether the replicas of the shards that clients use have recovered: each votes again, and knows its shard's
     * newest entry.
     */
    private boolean areCurrent() {
        for (Key key : clients.keys()) {
            ShardEntry newest = chaos.newest().ring().entry(shardOf(key));
            List<Node> voters = voters(newest.shard());
            if (isReadable(key)
                    && !voters.stream().allMatch(node -> node.standing() == Standing.VOTING && holds(node, newest))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether all nodes name the same home for each shard, and that node is complete. Each node computes the home from
     * the shard's replicas and the live members, and by now all nodes agree on both.
     */
    private boolean homesAgree() {
        for (int shard = 0; shard < chaos.newest().ring().shards(); shard++) {
            TreeSet<NodeId> homes = new TreeSet<>();
            for (Node node : world.nodes()) {
                if (node.machines().isEmpty()) {
                    continue;
                }
                NodeId home = node.home(shard);
                if (home == null) {
                    return false;
                }
                homes.add(home);
            }
            if (homes.size() > 1 || !chaos.newest().isComplete(shard, homes.getFirst())) {
                return false;
            }
        }
        return true;
    }

    private static boolean holds(Node node, ShardEntry newest) {
        return node.ring().entry(newest.shard()).equals(newest);
    }
}
