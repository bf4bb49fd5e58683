package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.User;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.command.SlotView.Master;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.LaterReply;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.scan.HomeWalkers;
import dev.kvorum.server.resp.wire.Endpoint;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code CLUSTER} subcommands. They show each node as a Redis master without replicas, which owns the slots whose
 * home it is. So Redis Cluster clients send each command straight to its key's home. The single endpoint shows one
 * virtual node with all slots instead, and so does a bucket that looks like a single server.
 */
record ClusterCommands(NodeView node, HostNames hosts, KeyspaceCommands keyspace) {

    static final Needs CLUSTER = Needs.of(Need.LOGIN)
            .with(Need.LOGIN, "slots", "shards", "nodes", "info", "myid", "keyslot")
            .with(Need.LIST, "countkeysinslot");

    private static final Reply NOTHING = out -> out.array(0);
    private static final int SPARE_NODES = 2;

    void cluster(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.word(1);
        if (isInSingleServer(connection, subcommand)) {
            ModeProbes.requireClusterClient(connection, arguments);
        }
        switch (subcommand + ' ' + (arguments.count() - 2)) {
            case "slots 0" -> onSlots(connection);
            case "shards 0" -> {
                connection.client().routing().onAskedForSlots();
                withView(connection, subcommand, NOTHING, ClusterCommands::shards);
            }
            case "nodes 0" -> {
                HomeWalkers.onClusterNodes(connection.client());
                withView(connection, subcommand, Reply.bulk(""), ClusterCommands::nodes);
            }
            case "info 0" -> {
                connection.client().routing().onAskedForState();
                String text = info(connection);
                connection.reply(Reply.verbatim(text));
            }
            case "myid 0" -> connection.reply(Reply.bulk(id(connection).toString()));
            case "keyslot 1" -> connection.reply(Reply.number(Slots.slotOf(arguments.bytes(2))));
            case "countkeysinslot 1" -> keyspace.countKeysInSlot(connection, arguments);
            default -> throw CLUSTER.refusal(arguments);
        }
    }

    void asking(RespConnection connection, Arguments arguments) {
        connection.client().routing().onAsking();
        connection.reply(Reply.OK);
    }

    /** Kvorum's own clients route by the real nodes in every bucket. */
    private static boolean isInSingleServer(RespConnection connection, String subcommand) {
        return connection.choices().isSingleServer() && !ModeProbes.isOwnClient(subcommand, connection.client());
    }

    /** Each node counts and lists all keys of a single server, so a client of several would get them several times. */
    private static boolean showsOneNode(RespConnection connection, String subcommand) {
        return connection.client().isAtEndpoint() || isInSingleServer(connection, subcommand);
    }

    private void onSlots(RespConnection connection) {
        connection.client().routing().onAskedForSlots();
        CurrentRing founded = node.founded();
        if (founded != null
                && connection.choices().isSingleServer()
                && ModeProbes.forgetsStartupNodes(connection.client())) {
            Endpoint endpoint = HostNames.endpoint(connection);
            if (HostNames.isReached(endpoint, connection)) {
                SlotView one = SlotView.single(founded.clusterId(), endpoint);
                SlotView all = SlotView.of(founded.ring(), node);
                withAddresses(connection, founded, known -> slots(one, spares(all, endpoint, known), known));
                return;
            }
        }
        withView(connection, "slots", NOTHING, (view, addresses) -> slots(view, List.of(), addresses));
    }

    /**
     * Other nodes to show as replicas. Without a Service, the client would else know nobody to ask while this node is
     * down. There are none if it has not reached this node's own address, but a port forward.
     */
    private static List<Master> spares(SlotView all, Endpoint reached, Map<String, String> addresses) {
        boolean isDirect = all.nodes().stream()
                .anyMatch(each -> all.isSelf(each) && address(each, addresses).equals(reached.host()));
        return all.nodes().stream()
                .filter(each -> isDirect && !all.isSelf(each))
                .sorted(Comparator.comparing((Master each) -> !all.isAlive(each)))
                .limit(SPARE_NODES)
                .toList();
    }

    private void withView(
            RespConnection connection,
            String subcommand,
            Reply unfounded,
            BiFunction<SlotView, Map<String, String>, Reply> shown) {
        CurrentRing founded = node.founded();
        if (founded == null) {
            connection.reply(unfounded);
        } else if (showsOneNode(connection, subcommand)) {
            SlotView one = SlotView.single(founded.clusterId(), HostNames.endpoint(connection));
            connection.reply(shown.apply(one, Map.of()));
        } else {
            SlotView view = SlotView.of(founded.ring(), node);
            withAddresses(connection, founded, addresses -> shown.apply(view, addresses));
        }
    }

    private void withAddresses(
            RespConnection connection, CurrentRing founded, Function<Map<String, String>, Reply> shown) {
        LaterReply slot = connection.replyLater();
        hosts.addresses(connection, founded.ring().nodes())
                .map(shown)
                .onSuccess(reply -> connection.answered(slot, reply))
                .onFailure(failure -> connection.answered(slot, Reply.error("ERR host names: " + failure)));
    }

    private static Reply slots(SlotView view, List<Master> replicas, Map<String, String> addresses) {
        List<SlotView.Range> ranges = view.ranges();
        return out -> {
            out.array(ranges.size());
            for (SlotView.Range range : ranges) {
                out.array(3 + replicas.size());
                out.number(range.first());
                out.number(range.last());
                slotNode(range.home(), addresses, out);
                replicas.forEach(replica -> slotNode(replica, addresses, out));
            }
        };
    }

    private static void slotNode(Master each, Map<String, String> addresses, RespWriter out) {
        out.array(4);
        out.bulk(address(each, addresses));
        out.number(each.port());
        out.bulk(each.id().toString());
        out.array(0);
    }

    private static Reply shards(SlotView view, Map<String, String> addresses) {
        return out -> {
            out.array(view.nodes().size());
            for (Master each : view.nodes()) {
                List<SlotView.Range> ranges = view.rangesOf(each);
                out.map(2);
                out.bulk("slots");
                out.array(2 * ranges.size());
                for (SlotView.Range range : ranges) {
                    out.number(range.first());
                    out.number(range.last());
                }
                out.bulk("nodes");
                out.array(1);
                shardNode(each, view, addresses, out);
            }
        };
    }

    private static void shardNode(Master each, SlotView view, Map<String, String> addresses, RespWriter out) {
        String address = address(each, addresses);
        out.map(7);
        out.bulk("id");
        out.bulk(each.id().toString());
        out.bulk("port");
        out.number(each.port());
        out.bulk("ip");
        out.bulk(address);
        out.bulk("endpoint");
        out.bulk(address);
        out.bulk("role");
        out.bulk("master");
        out.bulk("replication-offset");
        out.number(0);
        out.bulk("health");
        out.bulk(view.isAlive(each) ? "online" : "failed");
    }

    private static Reply nodes(SlotView view, Map<String, String> addresses) {
        StringBuilder lines = new StringBuilder();
        for (Master each : view.nodes()) {
            lines.append(each.id()).append(' ').append(address(each, addresses)).append(':');
            lines.append(each.port()).append('@').append(each.peerPort());
            lines.append(view.isSelf(each) ? " myself,master" : " master").append(view.failFlag(each));
            lines.append(" - 0 0 ").append(view.epoch());
            lines.append(view.isAlive(each) ? " connected" : " disconnected");
            for (SlotView.Range range : view.rangesOf(each)) {
                lines.append(' ').append(range.first());
                if (range.last() != range.first()) {
                    lines.append('-').append(range.last());
                }
            }
            lines.append('\n');
        }
        String text = lines.toString();
        return Reply.verbatim(text);
    }

    private String info(RespConnection connection) {
        boolean isOneNode = showsOneNode(connection, "info");
        CurrentRing founded = node.founded();
        int assigned = founded == null ? 0 : Slots.COUNT;
        int served = founded == null ? 0 : servedSlots(founded, connection);
        Ring ring = founded == null ? null : founded.ring();
        int nodes = ring == null ? 0 : isOneNode ? 1 : ring.nodes().size();
        long epoch = ring == null ? 0 : isOneNode ? 1 : ring.epoch();
        return "cluster_enabled:" + (connection.choices().isSingleServer() ? 0 : 1) + "\r\n"
                + "cluster_state:" + (served == Slots.COUNT ? "ok" : "fail") + "\r\n"
                + "cluster_slots_assigned:" + assigned + "\r\n"
                + "cluster_slots_ok:" + served + "\r\n"
                + "cluster_slots_pfail:0\r\n"
                + "cluster_slots_fail:" + (assigned - served) + "\r\n"
                + "cluster_known_nodes:" + Math.max(1, nodes) + "\r\n"
                + "cluster_size:" + nodes + "\r\n"
                + (ring == null ? "" : "cluster_id:" + ring.clusterId() + "\r\n")
                + offers(founded) + (founded == null ? "" : oneSlots(connection, founded)) + "cluster_current_epoch:"
                + epoch + "\r\n"
                + "cluster_my_epoch:" + epoch + "\r\n";
    }

    /** Tells the Java client the slot of each bucket with one slot, and under the empty name that of its own bucket. */
    private static String oneSlots(RespConnection connection, CurrentRing founded) {
        User user = connection.admission().visitor().user();
        CurrentRing.Bucket own = KeyCommands.bucketOf(connection, founded);
        StringBuilder lines = new StringBuilder();
        for (BucketSettings bucket : founded.bucketsShownTo(user)) {
            if (bucket.oneSlot()) {
                String slot = ":" + bucket.slots().first() + "\r\n";
                lines.append("kvorum_slot_").append(bucket.name()).append(slot);
                lines.append(own != null && own.name().equals(bucket.name()) ? "kvorum_slot_" + slot : "");
            }
        }
        return lines.toString();
    }

    /** Tells the Java client what it may send. */
    private static String offers(@Nullable CurrentRing founded) {
        return "kvorum_commands:1\r\nkvorum_idempotency:" + (founded != null && founded.has(Feature.LEADERS) ? 1 : 0)
                + "\r\n";
    }

    /**
     * Counts the slots that can serve requests: those with enough live replicas for the consistency levels of the
     * connection's bucket.
     */
    private int servedSlots(CurrentRing founded, RespConnection connection) {
        if (node.standing().state() != NodeStanding.State.READY) {
            return 0;
        }
        Ring ring = founded.ring();
        CurrentRing.Bucket own = KeyCommands.bucketOf(connection, founded);
        int needed = (own == null ? founded.defaultBucket() : own).levels().replicas();
        int served = 0;
        for (int shard = 0; shard < ring.shards(); shard++) {
            if (node.liveReplicas(shard) >= needed) {
                served += ring.lastSlot(shard) - ring.firstSlot(shard) + 1;
            }
        }
        return served;
    }

    private NodeId id(RespConnection connection) {
        CurrentRing founded = node.founded();
        if (founded != null && showsOneNode(connection, "myid")) {
            return Endpoint.id(founded.clusterId());
        }
        Identity identity = node.identity();
        if (identity == null) {
            throw new Refusal("LOADING starting this node has not opened its store yet");
        }
        return identity.id();
    }

    private static String address(Master each, Map<String, String> addresses) {
        return addresses.getOrDefault(each.host(), each.host());
    }
}
