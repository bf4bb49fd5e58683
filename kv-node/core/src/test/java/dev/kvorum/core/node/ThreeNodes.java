package dev.kvorum.core.node;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import java.util.List;

/** The authority's state of a cluster of three registered nodes and one shard, for the machines that go by it. */
public final class ThreeNodes {
    public static final List<NodeId> NODES = List.of(new NodeId(1, 0, 0), new NodeId(2, 0, 0), new NodeId(3, 0, 0));

    private static final String CLUSTER = "c-1";

    private AuthorityState state = AuthorityState.EMPTY;
    private long index;

    /** @param featureLevel what the builds of the nodes know */
    public ThreeNodes(int featureLevel) {
        List<RingNode> places = NODES.stream().map(ThreeNodes::place).toList();
        List<BucketSettings> buckets = List.of(BucketSettings.named(Bootstrap.DEFAULT_BUCKET));
        apply(new Command.Found(
                new Bootstrap(CLUSTER, 1, 1, 3, Level.QUORUM, Level.QUORUM, Durability.FSYNC, places, NODES, buckets)));
        for (RingNode place : places) {
            var volume = new VolumeStart(volume(place.id()), 1, 1, 0);
            apply(new Command.Register(new Start(CLUSTER, 1, place, volume, featureLevel)));
        }
    }

    private static RingNode place(NodeId id) {
        int number = NODES.indexOf(id);
        return new RingNode(id, "n-" + number, "zone-" + number, 1, "host-" + number, new Ports(1, 2, 3, 4, 5));
    }

    public static VolumeId volume(NodeId id) {
        return new VolumeId(NODES.indexOf(id), 1);
    }

    public void apply(Command command) {
        state = Rules.standard()
                .apply(state, ++index, new Submission(new CommandId(7, index), index, 0, command))
                .state();
    }

    public AuthorityState state() {
        return state;
    }
}
