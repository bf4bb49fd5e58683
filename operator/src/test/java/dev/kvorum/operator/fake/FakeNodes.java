package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.NodeReport.State;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingAdmin;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.NodeAnswer;
import dev.kvorum.operator.observe.NodeWatch;
import dev.kvorum.operator.observe.NodeWatch.Pace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fakes the admin API of the store's nodes, which are looked up by pod address. Each node keeps its state on a fake
 * volume that outlives its pod.
 */
public final class FakeNodes implements NodeAdmin, RingAdmin, NodeWatch {

    public final FakeLinks links = new FakeLinks();
    public final FakeLoads loads = new FakeLoads();
    public final FakeKeys keys = new FakeKeys();
    /** The zone with which the node in each pod was started. */
    final Map<String, String> zones = new TreeMap<>();

    /** The buckets that have keys; null while the nodes cannot list them. */
    public @Nullable Set<String> withKeys = new HashSet<>();

    private final Map<String, Volume> volumes = new TreeMap<>();
    private final Map<String, String> claimByAddress = new TreeMap<>();
    private final Set<String> down = new HashSet<>();
    private final Map<String, FakeAuthority> authorities = new TreeMap<>();
    private boolean isLed = true;
    private final Map<String, NodeAnswer> answers = new TreeMap<>();
    private boolean polls = true;
    private int sent;
    private boolean areOld;

    /** False for nodes of release 0.3.0, which refuse a bootstrap document with such a bucket. */
    public boolean knowsShardedRedis = true;

    /** What each node reports as its large single shards; null for nodes of release 0.3.0. */
    public @Nullable Map<String, Long> largeShards;

    public final FakeLog log = new FakeLog();

    /** What each node has coordinated as a home, by its id and the shard. */
    public final Map<String, Map<String, Long>> homeRequests = new HashMap<>();

    private Supplier<JsonNode> stats = () -> FakeStats.withFreeBytes(9L << 30);
    private final Map<String, JsonNode> disks = new TreeMap<>();
    private Pace pace = Pace.SETTLING;

    /**
     * Starts a node at this address on the volume of this PersistentVolumeClaim. A claim that is new gets an empty
     * volume with a new node id.
     */
    void start(String claimUid, String pod, String address) {
        volumes.computeIfAbsent(claimUid, uid -> new Volume(id(claimUid), pod));
        claimByAddress.put(address, claimUid);
    }

    /** Fills the volume of this claim as if its node already belonged to the cluster that the document describes. */
    public void foreign(String claimUid, String pod, BootstrapDocument document) {
        var volume = new Volume(id(claimUid), pod);
        volume.document = document;
        volumes.put(claimUid, volume);
    }

    public void empty(String claimUid) {
        Volume old = Objects.requireNonNull(volumes.get(claimUid));
        volumes.put(claimUid, new Volume(id(claimUid + " again"), old.pod));
    }

    public void fence(String claimUid, String reason) {
        Objects.requireNonNull(volumes.get(claimUid)).fenced = reason;
    }

    /** Sets the progress that the node reports for copying its shards; null means done. */
    public void copy(String address, @Nullable CopyReport progress) {
        volume(address).copying = progress;
    }

    /** Makes the nodes of every cluster report that their authority has no leader. */
    public void loseLeaders() {
        isLed = false;
    }

    /** Sets what the node at this address reports of its file system. */
    public void useDisk(String address, long usedMib, long ofMib) {
        disks.put(address, FakeStats.disk(usedMib << 20, ofMib << 20));
    }

    /** The node steps back, but still serves its clients. */
    public void setClock(String address, long offsetSeconds) {
        volume(address).clockOffsetSeconds = offsetSeconds;
    }

    public void slowDisk(String address) {
        volume(address).slow = "has stepped back because its disk is slow";
        volume(address).isTooSlow = false;
    }

    public void hangDisk(String address) {
        slowDisk(address);
        volume(address).isTooSlow = true;
    }

    public void fillDisk(String address) {
        volume(address).isFull = true;
    }

    public void stop(String address) {
        down.add(address);
    }

    public void resume(String address) {
        down.remove(address);
    }

    public boolean isServing(String address) {
        return !down.contains(address)
                && claimByAddress.containsKey(address)
                && !volume(address).isTooSlow
                && volume(address).state() == State.READY;
    }

    /**
     * The bootstrap document with which each node became a member of its cluster, by the uid of the node's volume
     * claim.
     */
    public Map<String, BootstrapDocument> accepted() {
        var documents = new TreeMap<String, BootstrapDocument>();
        volumes.forEach((claim, volume) -> {
            if (volume.document != null) {
                documents.put(claim, volume.document);
            }
        });
        return documents;
    }

    /** How often the last pass wanted the nodes to be polled. */
    public Pace pace() {
        return pace;
    }

    public int sent() {
        return sent;
    }

    @Override
    public NodeReport node(Door door) {
        return report(door, reach(door));
    }

    @SuppressWarnings("NullAway") // NodeReport's settings map allows null values, but NullAway cannot see that.
    private NodeReport report(Door door, Volume volume) {
        BootstrapDocument document = volume.document;
        return new NodeReport(
                volume.id,
                volume.pod,
                "zone",
                volume.state(),
                volume.isTooSlow ? volume.slow : volume.fenced,
                document == null ? null : document.clusterId(),
                document == null ? 0 : authority(document).ring().epoch(),
                document == null ? null : authority(document).ring().hash(),
                "0.1.0",
                document == null ? 0 : document.shards(),
                document == null ? 0 : document.factor(),
                document == null ? List.of() : authority(document).buckets(),
                document == null ? List.of() : authority(document).bucketIds(),
                volume.founders(),
                links.isFirstRelease(door.host())
                        ? null
                        : Boolean.valueOf(!links.isIsolated(door.host()) && !volume.isTooSlow),
                volume.isFull,
                volume.slow,
                volume.clockOffsetSeconds,
                volume.settings,
                keys.featureLevel(),
                keys.report(door.host()),
                loads.report(volume.id, keys.report(door.host())),
                largeShards,
                document == null || log.oldPods.contains(volume.pod) ? null : log.report());
    }

    @Override
    public List<MemberReport> members(Door door) {
        reach(door);
        var members = new ArrayList<MemberReport>();
        claimByAddress.forEach((address, claim) -> members.add(member(door, address)));
        return members;
    }

    private MemberReport member(Door door, String address) {
        Volume volume = volume(address);
        BootstrapDocument document = volume(door.host()).document;
        List<String> voters =
                document == null ? List.of() : authority(document).ring().voters();
        return new MemberReport(
                volume.id,
                volume.pod,
                isServing(address) ? "alive" : "dead",
                voters.contains(volume.id),
                document != null
                        && isLed
                        && voters.indexOf(volume.id) == 0
                        && authority(document).isLed(),
                isServing(address) && links.misses(door.host(), address),
                document != null && authority(document).ring().isLost(volume.id) ? "lost" : "active",
                "volume-of-" + volume.id);
    }

    @Override
    public CopyReport copying(Door door) {
        reach(door);
        return Objects.requireNonNull(volume(door.host()).copying);
    }

    @Override
    public RingReport ring(Door door) {
        return authority(door).ring().report();
    }

    @Override
    public void found(Door door, BootstrapDocument document) {
        sent++;
        reach(door);
        Volume volume = volume(door.host());
        if (!document.names(volume.id) && !document.hasPlaceFor(volume.pod)) {
            throw new NodeAdminException("foreign_node", 409);
        }
        if (volume.document != null && !volume.document.equals(document)) {
            throw new NodeAdminException("cluster_conflict", 409);
        }
        if (!knowsShardedRedis
                && document.buckets().stream().anyMatch(bucket -> bucket.hasDatabases() && bucket.spansSlots())) {
            throw new NodeAdminException("crossSlot is true; leave out oneSlot, redis and splitTransactions", 400);
        }
        loads.requireLoaded(volume.id, document);
        volume.document = document;
    }

    @Override
    public void changeSettings(Door door, Map<String, @Nullable String> settings) {
        reach(door);
        if ("0".equals(settings.get("requestTimeoutMs"))) {
            throw new NodeAdminException("requestTimeoutMs is \"0\"", 400);
        }
        volume(door.host()).settings.putAll(settings);
    }

    /** Makes the named settings changeable without a restart on all fake nodes. Each starts at its default value. */
    public void takeLive(String... names) {
        volumes.values().forEach(volume -> List.of(names).forEach(name -> volume.settings.put(name, null)));
    }

    /** A setting of the node at this address as it is now; null for the default. */
    public @Nullable String setting(String address, String name) {
        return volume(address).settings.get(name);
    }

    @Override
    public long openSession(Door door, String operator) {
        return authority(door).openSession(operator);
    }

    @Override
    public void alterBucket(Door door, long session, Bucket bucket) {
        authority(door).alter(session, bucket);
    }

    @Override
    public boolean isEmpty(Door door, String bucket) {
        reach(door);
        if (withKeys == null) {
            throw new NodeAdminException("quorum_unavailable", 503);
        }
        return !withKeys.contains(bucket);
    }

    @Override
    public void declareBucket(Door door, long session, Bucket bucket) {
        authority(door).declare(session, bucket);
    }

    /** The fake authority, for tests that have only one cluster. */
    public FakeAuthority authority() {
        return authorities.values().stream().findFirst().orElseThrow();
    }

    private FakeAuthority authority(Door door) {
        reach(door);
        BootstrapDocument document = volume(door.host()).document;
        if (document == null) {
            throw new NodeAdminException("starting", 503, "starting");
        }
        return authority(document);
    }

    private FakeAuthority authority(BootstrapDocument document) {
        FakeAuthority authority = authorities.computeIfAbsent(document.clusterId(), id -> new FakeAuthority(document));
        Stream<Volume> stopped =
                down.stream().filter(claimByAddress::containsKey).map(this::volume);
        authority.ring().see(stopped.map(volume -> volume.id).collect(Collectors.toSet()), keys.featureLevel());
        return authority;
    }

    @Override
    public Map<String, NodeAnswer> watch(ClusterRef cluster, Map<String, Door> doors, Pace pace) {
        this.pace = pace;
        if (polls) {
            answers.clear();
            doors.forEach((pod, door) -> answers.put(pod, ask(door)));
        }
        return new TreeMap<>(answers);
    }

    /** From now on, passes get the answers of the last one. */
    public void stopPolls() {
        polls = false;
    }

    public void resumePolls() {
        polls = true;
    }

    private NodeAnswer ask(Door door) {
        try {
            NodeReport report = node(door);
            return report.isEmpty()
                    ? new NodeAnswer.Answered(report, List.of(), null, null, null)
                    : new NodeAnswer.Answered(
                            report,
                            members(door),
                            volume(door.host()).copying,
                            transitions(door).orElse(null),
                            ring(door));
        } catch (NodeAdminException e) {
            return new NodeAnswer.Silent(
                    NodeAdminException.NO_TLS.equals(e.getMessage()) ? NodeAdminException.NO_TLS : "does not answer");
        }
    }

    /** Makes all nodes answer like an old version that cannot move shards between nodes. */
    public void beOld() {
        areOld = true;
    }

    public void report(Supplier<JsonNode> load) {
        stats = load;
    }

    /**
     * Simulates a restart of the node on this volume. A drained node becomes ready again. A retired node starts empty,
     * under a new id.
     */
    void restart(String claimUid) {
        Volume volume = volumes.get(claimUid);
        if (volume != null && volume.isRetired) {
            volumes.put(claimUid, new Volume(id(volume.id), volume.pod));
        } else if (volume != null) {
            volume.isDrained = false;
        }
    }

    @Override
    public Optional<TransitionReport> transitions(Door door) {
        return areOld ? Optional.empty() : Optional.of(authority(door).ring().transitions());
    }

    @Override
    public RingAdmin resizing() {
        return this;
    }

    @Override
    public JsonNode stats(Door door) {
        String id = reach(door).id;
        ObjectNode answer = stats.get().deepCopy();
        Optional.ofNullable(disks.get(door.host())).ifPresent(disk -> answer.set("disk", disk));
        ObjectNode counts = answer.withObject("/homeRequests");
        homeRequests.getOrDefault(id, Map.of()).forEach(counts::put);
        return answer;
    }

    @Override
    public PlanReport plan(Door door, RingOrder.Change change) {
        return authority(door).ring().plan(change);
    }

    @Override
    public void join(Door member, Door empty) {
        reach(empty);
        Volume volume = volume(empty.host());
        volume.id = authority(member).ring().join(volume.id, volume.pod, Objects.requireNonNull(zones.get(volume.pod)));
        volume.document = volume(member.host()).document;
    }

    @Override
    public void load(Door empty, LoadOrder order) {
        loads.take(reach(empty).id, order);
    }

    @Override
    public void drain(Door door) {
        reach(door);
        volume(door.host()).isDrained = true;
    }

    @Override
    public void order(Door door, long session, RingOrder order) {
        authority(door).order(session, order);
        volumes.values().forEach(volume -> volume.isRetired |= order.equals(new RingOrder.Retire(volume.id)));
    }

    private Volume reach(Door door) {
        if (down.contains(door.host()) || links.isHidden(door.host()) || !claimByAddress.containsKey(door.host())) {
            throw new NodeAdminException(door + " does not answer", 0);
        }
        keys.connect(door);
        if (door.token().isEmpty()) {
            throw new NodeAdminException("unauthenticated", 401);
        }
        return volume(door.host());
    }

    private Volume volume(String address) {
        return Objects.requireNonNull(volumes.get(claimByAddress.get(address)));
    }

    private static String id(String seed) {
        return "%08x".formatted(seed.hashCode()).repeat(5);
    }

    private static final class Volume {
        private String id;
        private boolean isDrained;
        private boolean isFull;
        private @Nullable String slow;
        private boolean isTooSlow;
        private long clockOffsetSeconds;
        private boolean isRetired;
        private final String pod;
        private @Nullable BootstrapDocument document;
        private @Nullable String fenced;
        private @Nullable CopyReport copying;
        private final Map<String, @Nullable String> settings = new TreeMap<>();

        private Volume(String id, String pod) {
            this.id = id;
            this.pod = pod;
        }

        private List<String> founders() {
            return document == null
                    ? List.of()
                    : document.nodes().stream().map(Node::id).toList();
        }

        private State state() {
            if (document == null) {
                return State.EMPTY;
            }
            if (fenced != null) {
                return State.FENCED;
            }
            if (isDrained || isRetired) {
                return State.DRAINING;
            }
            return copying == null ? State.READY : State.RECOVERING;
        }
    }
}
