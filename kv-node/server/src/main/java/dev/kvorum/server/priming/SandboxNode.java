package dev.kvorum.server.priming;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.InquiryMessage;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.door.BucketSizes;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Peers;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.door.ShardLeaders;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * The node that the sandbox's doors see. It knows nothing of the real one. Each bucket has a user with
 * a random password, so other processes on the host cannot use the doors.
 */
final class SandboxNode implements NodeView, Peers, BrokerShell.Sender {

    private static final Policy CLOSED = new Policy(List.of(Policy.PLAIN), Policy.PLAIN, Policy.Tls.OPTIONAL, false);
    private static final NodeStanding READY = NodeStanding.of(NodeStanding.State.READY);

    private final Context context;
    private final SandboxCluster cluster;
    private final String secret = UUID.randomUUID().toString();
    private final Users users;
    private final AccessControl access;
    private final BrokerShell broker;
    private final Addresses addresses = new Addresses();
    private final NodeScripts scripts = new NodeScripts();
    private final ScratchFiles fullDisk = new ScratchFiles(Path.of("sandbox"), () -> true);

    SandboxNode(Context context, SandboxCluster cluster, Budget budget) {
        this.context = context;
        this.cluster = cluster;
        this.users = new Users(
                "", 1, cluster.ring.buckets().stream().map(this::account).toList());
        this.access = new AccessControl(() -> CLOSED, this::users, cluster::wallMs, Clock::nowMs, _ -> {});
        this.broker = new BrokerShell(this::founded, budget, this);
    }

    private Account account(BucketSettings bucket) {
        var user = new User(
                "of-" + bucket.name(), Rights.on(bucket.name()), PasswordHash.ofNew("", password(bucket)), null);
        return new Account(user, 1, List.of());
    }

    String password(BucketSettings bucket) {
        return secret + bucket.name();
    }

    @Override
    public NodeStanding standing() {
        return READY;
    }

    @Override
    public Identity identity() {
        return new Identity(home(0), "");
    }

    @Override
    public CurrentRing founded() {
        return cluster.ring;
    }

    @Override
    public Users users() {
        return users;
    }

    @Override
    public AccessControl access() {
        return access;
    }

    @Override
    public NodeId home(int shard) {
        return cluster.ring.ring().entry(shard).replicas().getFirst();
    }

    @Override
    public long homeRequests(int shard) {
        return 0;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public int liveReplicas(int shard) {
        return cluster.ring.ring().factor();
    }

    @Override
    public long clusterMs() {
        return cluster.wallMs();
    }

    @Override
    public boolean doubtsTime() {
        return false;
    }

    @Override
    public HomeKeys homeKeys() {
        throw new UnsupportedOperationException("a sandbox lists no keys");
    }

    @Override
    public ClusterKeys clusterKeys() {
        throw new UnsupportedOperationException("a sandbox lists no keys");
    }

    @Override
    public ShardLeaders leaders() {
        return (_, sink) -> sink.accept(WatchMessage.Unanswered.UNAVAILABLE);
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
    public Future<AuthorityControl.Decision> decide(Command command) {
        return Future.failedFuture("the sandbox has no authority");
    }

    @Override
    public boolean usesBucketsOf(long index) {
        return true;
    }

    @Override
    public BrokerShell broker() {
        return broker;
    }

    @Override
    public List<MemberRow> members() {
        return List.of();
    }

    @Override
    public long unlinkedMs(NodeId member) {
        return 0;
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public long stillForMs() {
        return 0;
    }

    @Override
    public List<Reading> readings() {
        return List.of();
    }

    @Override
    public Addresses addresses() {
        return addresses;
    }

    @Override
    public Slowness slowness() {
        return Slowness.NONE;
    }

    @Override
    public NodeScripts scripts() {
        return scripts;
    }

    @Override
    public ScratchFiles scratch() {
        return fullDisk;
    }

    @Override
    public List<NodeId> others() {
        return List.of();
    }

    @Override
    public boolean isAlive(NodeId node) {
        return false;
    }

    @Override
    public void send(NodeId to, InquiryMessage message) {}

    @Override
    public boolean send(NodeId to, BrokerMessage message) {
        return false;
    }

    @Override
    public void listen(BiConsumer<NodeId, InquiryMessage> receiver) {}

    @Override
    public Context context() {
        return context;
    }
}
