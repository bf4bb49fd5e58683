package dev.kvorum.sim.world;

import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.rules.VoterChoice;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationConfig.SlowStartLimits;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.authority.AuthorityShells;
import dev.kvorum.sim.authority.Volume;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.Network;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Trail;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A simulated cluster on virtual time: its nodes, their network, and all pending events. */
public final class World extends SimulatedWorld {

    public static final String LISTED_BUCKET = "listed";

    /** The answer that a client gets from a node that accepts no connections. */
    static final ClientReply REFUSED =
            ClientReply.Failed.notApplied(ErrorCode.STARTING, "the node does not accept connections");

    /** Simulated clients are few, and runs are short. */
    private static final SlowStartLimits SLOW_START = new SlowStartLimits(2, 4, 1, 4);

    private static final Ports PORTS = new Ports(8080, 6379, 7600, 7601, 9600);

    private final WorldSettings settings;
    private final Healing healing;
    private final Costs costs;
    private final TreeMap<Integer, Long> powerLostUs = new TreeMap<>();
    private final Witness witness;
    private final Bootstrap document;
    private final Ring founding;
    private final Decided founded;
    private final Decisions decisions;
    private final AuthorityShells authority;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<NodeId, Integer> indexes = new HashMap<>();
    private final TreeMap<String, Integer> hosts = new TreeMap<>();
    private final EnumMap<Event, Integer> counts = new EnumMap<>(Event.class);
    private boolean mayLackHints;
    private boolean isSteady;
    private long volumeLostUs;
    private long leastTaskUs;
    private int outlierWaitMs;

    public World(WorldSettings settings, Healing healing, Luck luck, Trail trail, Witness witness) {
        this(new Founding(settings, settings.nodes()), healing, luck, trail, witness);
    }

    /** Only the first {@code founders} nodes bootstrap the cluster. The others join it when they are started. */
    public record Founding(WorldSettings settings, int founders) {}

    public World(Founding start, Healing healing, Luck luck, Trail trail, Witness witness) {
        super(new Network(start.settings.network(), start.settings.nodes(), luck.network()), trail);
        int founders = start.founders;
        this.settings = start.settings;
        this.costs = new Costs(settings.nodes());
        this.healing = healing;
        this.witness = witness;
        this.document = document(settings, founders, healing);
        AuthorityState first = Rules.found(document);
        this.founding = first.ring();
        this.founded = Decided.of(0, founding, first);
        this.decisions = new Decisions(founded);
        this.authority =
                new AuthorityShells(document, log(luck.nodes()), settings.disk().syncMostUs(), costs);
        authority.listen(this::onAgreed);
        List<RingNode> places = new ArrayList<>(founding.nodes());
        places.addAll(places(settings).subList(founders, settings.nodes()));
        for (RingNode node : places) {
            indexes.put(node.id(), indexes.size());
            hosts.put(node.host(), hosts.size());
        }
        for (int index = 0; index < settings.nodes(); index++) {
            nodes.add(new Node(
                    this,
                    index,
                    places.get(index),
                    luck.nodes().split(),
                    luck.disks().split()));
        }
        for (Node later : nodes.subList(founders, nodes.size())) {
            later.authority().replace(Volume.blank(later.id(), authority.mintVolume()));
        }
    }

    /** Some runs compact the log early, so that nodes get their rings from snapshots. */
    private static ConsensusConfig log(Dice dice) {
        ConsensusConfig standard = ConsensusConfig.standard();
        return dice.chance(700)
                ? standard
                : new ConsensusConfig(
                        standard.timing(), standard.flow(), new ConsensusConfig.Compaction(5, 16, 4, 8_000));
    }

    private void onAgreed(Agreed agreed) {
        decisions.onAgreed(agreed);
        agreed.after()
                .nodes()
                .forEach((id, entry) -> indexes.put(id, indexOfHost(entry.node().host())));
    }

    private static List<RingNode> places(WorldSettings settings) {
        List<RingNode> nodes = new ArrayList<>();
        for (int i = 0; i < settings.nodes(); i++) {
            String zone = "zone-" + i % settings.zones();
            nodes.add(new RingNode(new NodeId(i * 0x1111L, 7, i), "node-" + i, zone, 100, "host-" + i, PORTS));
        }
        return nodes;
    }

    /** The level of the nodes' build. A higher one than the buckets need would only add a raise to each run. */
    public int featureLevel() {
        return Math.max(healing.leastLevel(), document().neededLevel());
    }

    private static List<NodeId> voters(List<RingNode> nodes) {
        int most = Math.min(VoterChoice.MAX, nodes.size());
        return nodes.stream()
                .limit(most % 2 == 0 ? most - 1 : most)
                .map(RingNode::id)
                .toList();
    }

    private static Bootstrap document(WorldSettings settings, int founders, Healing healing) {
        List<RingNode> nodes = places(settings).subList(0, founders);
        BucketSettings bucket = new BucketSettings(
                Bootstrap.DEFAULT_BUCKET,
                BucketSettings.Mode.QUORUM,
                BucketSettings.Conflict.SIBLINGS,
                Level.exactly(settings.read()),
                Level.exactly(settings.write()),
                healing.sloppy());
        return new Bootstrap(
                "simulated",
                1,
                settings.shards(),
                settings.factor(),
                bucket.read(),
                bucket.write(),
                Durability.FSYNC,
                nodes,
                voters(nodes),
                buckets(bucket, healing));
    }

    private static List<BucketSettings> buckets(BucketSettings first, Healing healing) {
        BucketSettings led = BucketSettings.led("led");
        return switch (healing.leaderBucket()) {
            case NONE, DECLARED -> List.of(first);
            case FOUNDED -> List.of(first, led);
            case PAGED -> List.of(first, led.with(new BucketTraits(false, false, BucketTraits.MAX_PAIR_BYTES, false)));
            case CROSS_SLOT ->
                List.of(
                        first,
                        led.with(new BucketTraits(false, false, BucketTraits.MAX_PAIR_BYTES, true)
                                .with(CrossSlot.ORDER_BY_CONNECTION)));
            case SHARDED_REDIS -> List.of(first, led.with(BucketTraits.SHARDED_REDIS));
            case BESIDE_REDIS -> List.of(first, led, BucketSettings.redis("redis"));
            case BESIDE_BOTH_REDIS ->
                List.of(first, led, BucketSettings.redis("redis"), BucketSettings.shardedRedis("sharded"));
            case BESIDE_CACHES, BESIDE_SHARDED_CACHE ->
                List.of(
                        first,
                        led,
                        redisCache(healing),
                        cache(BucketSettings.led("led-volatile"), 4_000, EvictionPolicy.VOLATILE_LRU),
                        cache(BucketSettings.named("quorum-any"), 4_000, EvictionPolicy.ALLKEYS_LRU),
                        cache(BucketSettings.named("quorum-volatile"), 4_000, EvictionPolicy.VOLATILE_LRU),
                        BucketSettings.led(LISTED_BUCKET)
                                .with(new BucketTraits(true, false, BucketTraits.PAIR_STANDARD_BYTES, false)));
        };
    }

    /** Only the cache in one slot gets paged lists, which need the higher limit. */
    private static BucketSettings redisCache(Healing healing) {
        BucketTraits traits = healing.leaderBucket() == Healing.LeaderBucket.BESIDE_CACHES
                ? BucketTraits.REDIS.limitedTo(new CacheLimit(30_000, EvictionPolicy.ALLKEYS_LRU))
                : BucketTraits.SHARDED_REDIS.limitedTo(new CacheLimit(4_000, EvictionPolicy.ALLKEYS_LRU));
        return BucketSettings.led("led-any").with(traits);
    }

    private static BucketSettings cache(BucketSettings bucket, int maxBytes, EvictionPolicy policy) {
        return bucket.with(BucketTraits.STANDARD.limitedTo(new CacheLimit(maxBytes, policy)));
    }

    /** Whether the key's bucket is a cache or a Redis bucket, whose own clients check it. */
    public boolean isCheckedApart(Key key) {
        return key.baseBucket() > leaderBucket()
                && key.baseBucket() < document.buckets().size()
                && leaderBucket() >= 0;
    }

    /** The number of the run's leader bucket; -1 if it has none. */
    public int leaderBucket() {
        return healing.leaderBucket() == Healing.LeaderBucket.NONE ? -1 : 1;
    }

    public boolean hasLateFrame() {
        return nodes().stream()
                .anyMatch(node -> node.isServing() && node.links().hasLateFrame());
    }

    public boolean hasHalfOpenLink() {
        return nodes().stream()
                .anyMatch(node -> node.isServing() && node.links().hasHalfOpenLink());
    }

    /** Whether transactions may span the slots of the leader bucket. */
    public boolean isCrossSlot() {
        return healing.leaderBucket() == Healing.LeaderBucket.CROSS_SLOT || hasDatabases();
    }

    /** Whether the leader bucket is a sharded Redis bucket. */
    public boolean hasDatabases() {
        return healing.leaderBucket() == Healing.LeaderBucket.SHARDED_REDIS;
    }

    public boolean isLed(Key key) {
        return key.baseBucket() == leaderBucket();
    }

    /** The number of the first, second or a later quorum bucket, counted from 0. */
    public int quorumBucket(int index) {
        return index > 0 && leaderBucket() >= 0 ? index + 1 : index;
    }

    public WorldSettings settings() {
        return settings;
    }

    public Costs costs() {
        return costs;
    }

    public List<Node> nodes() {
        return nodes;
    }

    /** The nodes that would serve a client's request now. */
    public List<Node> answering() {
        return nodes.stream().filter(Node::answers).toList();
    }

    /** The complete replicas of the shard that would serve a client's request now. */
    public List<Node> answering(Row row) {
        return answering().stream().filter(node -> row.isComplete(node.id())).toList();
    }

    public boolean hasMajority(Row row) {
        return answering(row).size() >= row.majority();
    }

    /** The cluster's first ring, at epoch 1. */
    public Ring founding() {
        return founding;
    }

    /** How often the lanes of all nodes have reported this event. */
    public int count(Event event) {
        return counts.getOrDefault(event, 0);
    }

    /**
     * Whether a replica may have missed a write for which no node has a hint, because of a crash, a disk fault or a
     * dropped hint. Hinted handoff alone then need not make the replicas equal.
     */
    public boolean mayLackHints() {
        return mayLackHints || count(Event.HINT_DROPPED) > 0 || count(Event.ACTOR_RENEWED) > 0;
    }

    void onEnded(List<LaneMachine> machines) {
        mayLackHints |= machines.stream()
                .anyMatch(machine -> machine.operationsInFlight() > 0
                        || machine.pendingStores() > 0
                        || !machine.hints().areDurable());
    }

    void onDataLost() {
        mayLackHints = true;
    }

    void onPowerLost(int node) {
        powerLostUs.put(node, schedule.nowUs());
    }

    /** How many different nodes have lost unsynced data at or after this virtual time. */
    public int lostSince(long atUs) {
        return (int) powerLostUs.values().stream().filter(us -> us >= atUs).count();
    }

    void onVolumeLost() {
        volumeLostUs = schedule.nowUs();
    }

    /** The virtual time at which a volume was last replaced by an empty one; 0 if none was. */
    public long volumeLostUs() {
        return volumeLostUs;
    }

    /** From now on, each long task of a worker thread takes at least this time. */
    public void slowDownWorkers(long leastUs) {
        leastTaskUs = leastUs;
    }

    /** Lets the processes that start from now on step back, at first for this time. Most runs save those pings. */
    public void detectOutliers(int firstWaitMs) {
        outlierWaitMs = firstWaitMs;
    }

    /**
     * Lets the nodes behave like servers with time and memory to spare, so that costs can be counted. They tick on
     * time, their notes share the syncs of their objects, and their clients are beside them. Call it before any starts.
     */
    public void becomeSteady() {
        isSteady = true;
    }

    boolean isSteady() {
        return isSteady;
    }

    int outlierWaitMs() {
        return outlierWaitMs;
    }

    long leastTaskUs() {
        return leastTaskUs;
    }

    public Witness witness() {
        return witness;
    }

    /** The bootstrap document from which the cluster was founded. */
    public Bootstrap document() {
        return document;
    }

    /** The cluster's first ring and buckets. Every node uses them until a change reaches it. */
    public Decided founded() {
        return founded;
    }

    public Decisions decisions() {
        return decisions;
    }

    public AuthorityShells authority() {
        return authority;
    }

    public Healing healing() {
        return healing;
    }

    ReplicationConfig replicationConfig() {
        ReplicationConfig standard = ReplicationConfig.standard();
        return new ReplicationConfig(
                standard.hedgeAfterMs(),
                standard.holdMs(),
                settings.rememberedKeys(),
                standard.maxOperations(),
                healing.limits(),
                SLOW_START);
    }

    public int indexOf(NodeId id) {
        return indexes.getOrDefault(id, -1);
    }

    int indexOfHost(String host) {
        return hosts.getOrDefault(host, -1);
    }

    void record(Event event) {
        counts.merge(event, 1, Integer::sum);
    }

    /** Logs the state of the authority on each node, to find out why a run is stuck. */
    public void describe() {
        authority.describe(line -> tellClient(() -> line));
    }

    /** Adds a line about a client to the log of the run, if a log is kept. */
    public void tellClient(Supplier<String> line) {
        tell("client", line);
    }
}
