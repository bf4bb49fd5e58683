package dev.kvorum.server.door;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A fake node in a cluster of three, with 16 shards whose homes are assigned round-robin. Tests can set its state. */
public final class FakeNode implements NodeView {

    private long decided;

    private final Addresses addresses = new Addresses();

    private final ScratchFiles scratch = new ScratchFiles(Path.of(System.getProperty("java.io.tmpdir")), () -> false);

    public static final Bootstrap DOCUMENT = document();
    public static final Ring RING = ring(DOCUMENT);

    private volatile ShardLeaders leaders = (question, sink) -> sink.accept(WatchMessage.Unanswered.UNAVAILABLE);
    private volatile Ring ring = RING;
    private volatile long stillForMs;
    private volatile long clockLeadMs;
    private volatile long unlinkedMs;
    private volatile boolean isFull;
    private volatile List<MemberRow> unlinked = List.of();
    private volatile List<NodeId> gone = List.of();
    private final BrokerShell broker = new BrokerShell(this::founded, Budget.of(256 << 20, 0), new NoLinks());
    private final FakeKeys keys = new FakeKeys();
    private volatile @Nullable Users users = Users.NONE;
    private volatile ClusterKeys clusterKeys = (wanted, _) -> keys.list(wanted);
    private final AtomicLong skippedMs = new AtomicLong();
    private volatile Policy policy = Policy.OPEN;
    private final AccessControl access =
            new AccessControl(() -> policy, this::users, this::clusterMs, () -> Clock.nowMs() + skippedMs.get());
    private volatile NodeStanding standing = NodeStanding.of(NodeStanding.State.READY);
    private final NodeScripts scripts = new NodeScripts();
    private volatile @Nullable CurrentRing founded = new CurrentRing(Rules.found(DOCUMENT), RING);
    private volatile @Nullable Identity identity = new Identity(id(0), "0123456789abcdef0123456789abcdef");

    public static NodeId id(int number) {
        return new NodeId(0xABCD_0000_0000_0000L + number, 0, number);
    }

    /**
     * The bootstrap document of the fake cluster. Its three nodes are at 127.0.0.1, .2 and .3, and use the same ports.
     */
    public static Bootstrap document() {
        return document(BucketSettings.named("default"));
    }

    private static Bootstrap document(BucketSettings defaultBucket) {
        List<RingNode> nodes = IntStream.range(0, 3)
                .mapToObj(i -> new RingNode(
                        id(i),
                        "node-" + i,
                        "zone-" + i,
                        1,
                        "127.0.0." + (i + 1),
                        new Ports(8080, 6379, 7600, 7601, 9600)))
                .toList();
        return new Bootstrap(
                "cluster-1",
                1,
                16,
                3,
                Level.QUORUM,
                Level.QUORUM,
                Durability.FSYNC,
                nodes,
                List.of(id(0)),
                List.of(defaultBucket, BucketSettings.named("orders")));
    }

    private static Ring ring(Bootstrap document) {
        List<List<NodeId>> sets = IntStream.range(0, document.shards())
                .mapToObj(shard -> List.of(id(shard % 3), id((shard + 1) % 3), id((shard + 2) % 3)))
                .toList();
        return Ring.founded(document.clusterId(), document.factor(), document.nodes(), sets);
    }

    public void becomeNode(int number) {
        identity = new Identity(id(number), "0123456789abcdef0123456789abcdef");
    }

    /** Puts the cluster's clock ahead of this host's. */
    public void leadClock(long ms) {
        clockLeadMs = ms;
    }

    @Override
    public @Nullable Users users() {
        return users;
    }

    public void users(@Nullable Users next) {
        users = next;
    }

    @Override
    public AccessControl access() {
        return access;
    }

    public void policy(Policy next) {
        policy = next;
    }

    /** Moves the clock of logins, rate limits and the audit log. */
    public void skipMs(long ms) {
        skippedMs.addAndGet(ms);
    }

    @Override
    public long clusterMs() {
        return System.currentTimeMillis() + clockLeadMs;
    }

    @Override
    public boolean doubtsTime() {
        return false;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    public void become(NodeStanding now) {
        standing = now;
    }

    /** The keys that scans and counts on this node find. On a real node, these are the keys whose home it is. */
    public FakeKeys keys() {
        return keys;
    }

    /** Makes the bucket named "default" a Redis bucket. */
    public void serveRedis() {
        founded = new CurrentRing(Rules.found(document(BucketSettings.redis("default"))), RING);
    }

    /** Switches the bucket named "default" to last-write-wins. */
    public void keepLastWrites() {
        var latest = new BucketSettings(
                "default", BucketSettings.Mode.QUORUM, BucketSettings.Conflict.LWW, Level.QUORUM, Level.QUORUM, false);
        founded = new CurrentRing(Rules.found(document(latest)), RING);
    }

    /** Behaves from now on like a new node that has not yet been given the bootstrap document. */
    public void becomeUnfounded() {
        founded = null;
        standing = NodeStanding.because(NodeStanding.State.EMPTY, "waits for the bootstrap document");
    }

    /** Behaves from now on like a node whose store is not open yet. */
    public void becomeUnopened() {
        founded = null;
        identity = null;
        standing = NodeStanding.of(NodeStanding.State.STARTING);
    }

    @Override
    public NodeStanding standing() {
        return standing;
    }

    @Override
    public @Nullable Identity identity() {
        return identity;
    }

    @Override
    public @Nullable CurrentRing founded() {
        return founded;
    }

    @Override
    public NodeId home(int shard) {
        return ring.entry(shard).replicas().getFirst();
    }

    public Ring ring() {
        return ring;
    }

    public void giveLastNode(Ports ports) {
        giveLastNode("127.0.0.3", ports);
    }

    public void giveLastNode(String host, Ports ports) {
        List<RingNode> nodes = new ArrayList<>(RING.nodes().subList(0, 2));
        nodes.add(new RingNode(id(2), "node-2", "zone-2", 1, host, ports));
        ring = Ring.at(RING.clusterId(), RING.epoch(), RING.factor(), nodes, RING.entries());
        founded = new CurrentRing(Rules.found(DOCUMENT), ring);
    }

    /** Changes to a ring of 256 shards with one replica each, which these nodes hold in turn. */
    public void placeOn(int... nodes) {
        List<List<NodeId>> sets = IntStream.range(0, 256)
                .mapToObj(shard -> List.of(id(nodes[shard % nodes.length])))
                .toList();
        ring = Ring.founded(DOCUMENT.clusterId(), 1, ring.nodes(), sets);
        founded = new CurrentRing(Rules.found(DOCUMENT), ring);
    }

    /** Gives the nodes, in the order of their numbers, these registered start counts. */
    public void registerStarts(int... counts) {
        AuthorityState old = Rules.found(DOCUMENT);
        var nodes = new TreeMap<>(old.nodes());
        for (int i = 0; i < counts.length; i++) {
            var place = new RingNode(
                    id(i),
                    "node-" + i,
                    "zone-0",
                    1,
                    "127.0.0.1",
                    RING.nodes().getFirst().ports());
            nodes.put(id(i), NodeEntry.expected(place).started(new VolumeStart(Seat.FOUNDING, counts[i], 0, 0), 1));
        }
        replace(old, nodes, old.featureLevel());
    }

    /** A cluster starts at the lowest level that its buckets need. */
    public void raiseFeatureLevel() {
        AuthorityState old = Objects.requireNonNull(founded).state();
        replace(old, new TreeMap<>(old.nodes()), Feature.KNOWN_LEVEL);
    }

    /** Only this node learns of it. */
    @Override
    public Future<AuthorityControl.Decision> decide(Command command) {
        var entry = new Submission(new CommandId(1, ++decided), 0, 0, command);
        Rules.Applied applied =
                Rules.standard().apply(Objects.requireNonNull(founded).state(), decided, entry);
        founded = new CurrentRing(applied.state(), ring);
        return Future.succeededFuture(new AuthorityControl.Decision.Answered(decided, applied.answer()));
    }

    @Override
    public boolean usesBucketsOf(long index) {
        return true;
    }

    /** Replaces all buckets. One must be named "default". */
    public void buckets(BucketSettings... buckets) {
        AuthorityState old = Objects.requireNonNull(founded).state();
        replace(old, new TreeMap<>(old.nodes()), old.featureLevel(), List.of(buckets));
    }

    private void replace(AuthorityState old, SortedMap<NodeId, NodeEntry> nodes, int level) {
        replace(old, nodes, level, old.buckets());
    }

    private void replace(
            AuthorityState old, SortedMap<NodeId, NodeEntry> nodes, int level, List<BucketSettings> buckets) {
        var state = new AuthorityState(
                old.charter(),
                nodes,
                old.shards(),
                old.epoch(),
                old.voters(),
                old.session(),
                buckets,
                old.weakestWrite(),
                old.settings(),
                level,
                old.recents(),
                old.history(),
                old.users(),
                old.jobs(),
                old.changeLog());
        founded = new CurrentRing(state, ring);
    }

    /** Adds a fourth node to the ring, which holds nothing yet. */
    public void addNode() {
        List<RingNode> nodes = new ArrayList<>(RING.nodes());
        nodes.add(new RingNode(
                id(3), "node-3", "zone-0", 1, "127.0.0.4", nodes.getFirst().ports()));
        ring = Ring.at(RING.clusterId(), RING.epoch(), RING.factor(), nodes, RING.entries());
    }

    /** Behaves from now on as if these nodes had stopped answering. */
    public void lose(NodeId... nodes) {
        gone = List.of(nodes);
    }

    @Override
    public long homeRequests(int shard) {
        return 0;
    }

    @Override
    public int liveReplicas(int shard) {
        List<NodeId> silent = gone;
        return (int) ring.entry(shard).replicas().stream()
                .filter(replica -> !silent.contains(replica))
                .count();
    }

    /** Behaves as if an event loop had hung for this long. */
    public void standStillFor(long ms) {
        stillForMs = ms;
    }

    @Override
    public long stillForMs() {
        return stillForMs;
    }

    @Override
    public HomeKeys homeKeys() {
        return keys;
    }

    /** Behaves from now on as if these were the other members, and the links to them had been missing this long. */
    public void lackLinks(long ms, MemberRow... others) {
        unlinkedMs = ms;
        unlinked = List.of(others);
    }

    public void fillDisk() {
        isFull = true;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public long unlinkedMs(NodeId member) {
        return unlinkedMs;
    }

    @Override
    public List<MemberRow> members() {
        if (!unlinked.isEmpty()) {
            return unlinked;
        }
        return List.of(
                new MemberRow(id(0), "node-0", "zone-0", "alive", 1, "127.0.0.1", 12, 5_000, 100),
                new MemberRow(id(1), "node-1", "zone-1", "alive", 1, "127.0.0.2", 11, 4_000, 100),
                new MemberRow(id(2), "node-2", "zone-2", "suspect", 3, "127.0.0.3", 9, 700, 60));
    }

    @Override
    public List<Reading> readings() {
        return List.of(
                Reading.of("ring_epoch", "The epoch of the ring in force.", 1),
                Reading.of("queue_bytes", "Bytes that wait.", "queue", "committer", 4_096));
    }

    @Override
    public CacheUsage cacheUsage(int bucket) {
        return CacheUsage.none(bucket);
    }

    @Override
    public BucketSizes bucketSizes() {
        return BucketSizes.UNKNOWN;
    }

    @Override
    public BrokerShell broker() {
        return broker;
    }

    private static final class NoLinks implements BrokerShell.Sender {
        @Override
        public Context context() {
            throw new AssertionError("a fake node has no links");
        }

        @Override
        public boolean send(NodeId to, BrokerMessage message) {
            return false;
        }
    }

    @Override
    public ShardLeaders leaders() {
        return leaders;
    }

    public void defaultBucket(BucketSettings settings) {
        founded = new CurrentRing(Rules.found(document(settings)), ring);
    }

    public void leaders(ShardLeaders next) {
        leaders = next;
    }

    @Override
    public ClusterKeys clusterKeys() {
        return clusterKeys;
    }

    public void clusterKeys(ClusterKeys next) {
        clusterKeys = next;
    }

    @Override
    public Addresses addresses() {
        return addresses;
    }

    @Override
    public ScratchFiles scratch() {
        return scratch;
    }

    @Override
    public NodeScripts scripts() {
        return scripts;
    }

    @Override
    public Slowness slowness() {
        return Slowness.NONE;
    }
}
