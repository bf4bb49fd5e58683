package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.Found;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The authority's state, for tests. Commands are applied to it directly, by the real rules but without Raft. Nodes are
 * named by small numbers.
 */
public final class Cluster {

    public static final String ID = "c-1";

    final Rules rules;
    final int nodes;
    public AuthorityState state = AuthorityState.EMPTY;
    private long index;
    private long lastId;

    public Cluster(int nodes) {
        this.rules = Rules.standard();
        this.nodes = nodes;
    }

    /** A bootstrapped cluster in which every node has started once and registered. Node n has the volume id 100 + n. */
    public static Cluster running(int nodes) {
        Cluster cluster = new Cluster(nodes);
        cluster.apply(new Found(document(nodes)));
        for (int node = 0; node < nodes; node++) {
            cluster.apply(new Register(start(node, 100 + node, 1)));
        }
        return cluster;
    }

    /** A cluster at this feature level whose first three nodes hold all shards. */
    public static Cluster atLevel(int featureLevel, int nodes) {
        Cluster cluster = running(3);
        for (int node = 0; node < nodes; node++) {
            Start old = start(node, 100 + node, 2);
            cluster.apply(new Register(new Start(ID, old.generation(), old.node(), old.volume(), featureLevel)));
        }
        cluster.apply(new Command.RaiseFeatureLevel(featureLevel));
        return cluster;
    }

    public CommandResult apply(Command command) {
        return apply(0, command);
    }

    CommandResult apply(long session, Command command) {
        return apply(new Submission(new CommandId(7, ++lastId), index, session, command));
    }

    CommandResult apply(Submission submission) {
        Rules.Applied applied = rules.apply(state, ++index, submission);
        state = applied.state();
        return applied.answer();
    }

    /** Lets the node report that it has settled on every shard. */
    public void passBarriers(int node) {
        List<ShardEpoch> all = state.shards().stream()
                .map(shard -> new ShardEpoch(shard.shard(), shard.epoch()))
                .toList();
        apply(new Command.BarrierPassed(id(node), volume(100 + node), all));
    }

    RefusalCode refusal(Command command) {
        return ((CommandResult.Refused) apply(command)).code();
    }

    /** The node's name, zone, weight and address, as the state has them now. */
    RingNode placeOf(int node) {
        return Objects.requireNonNull(state.ring().node(id(node)));
    }

    public long index() {
        return index;
    }

    public static NodeId id(int node) {
        return new NodeId(node + 1, 0, 0);
    }

    public static VolumeId volume(int volume) {
        return new VolumeId(volume, 1);
    }

    public static RingNode place(int node) {
        int base = 10_000 + 10 * node;
        return new RingNode(
                id(node),
                "n-" + node,
                "zone-" + (char) ('a' + node % 3),
                1,
                "host-" + node,
                new Ports(base, base + 1, base + 2, base + 3, base + 4));
    }

    public static Start start(int node, int volume, long boot) {
        return start(node, volume, boot, boot * 31);
    }

    static Start start(int node, int volume, long boot, long nonce) {
        return new Start(ID, 1, place(node), new VolumeStart(volume(volume), boot, nonce, 10 * boot), 1);
    }

    public static Bootstrap document(int nodes) {
        List<RingNode> places = new ArrayList<>();
        List<NodeId> voters = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            places.add(place(node));
            if (node < (nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1)) {
                voters.add(id(node));
            }
        }
        return new Bootstrap(
                ID,
                1,
                8,
                Math.min(3, nodes),
                Level.QUORUM,
                Level.QUORUM,
                Durability.FSYNC,
                places,
                voters,
                List.of(BucketSettings.named("default")));
    }
}
