package dev.kvorum.client.route;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Exchange;
import dev.kvorum.client.wire.Network;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node for each attempt of a request. It tracks the health of the nodes, and the home of each slot.
 *
 * <p>A node that gets a request for another node's slot forwards it, and sends no redirect. So the router must poll to
 * learn of new homes, and an outdated choice costs one more hop but never a wrong answer.
 */
final class Router {

    static final int PROBE_MS = 1_000;
    static final int PROBE_IN_TROUBLE_MS = 200;

    /** How often the connections through a load balancer are replaced, so that they reach nodes that are new. */
    static final int RENEW_MS = 60_000;

    /** One failed probe proves little, because it may have used a connection that was broken already. */
    private static final int PROBES_UNTIL_GONE = 2;

    private static final Request STATE = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "INFO");

    private static final Pattern ONE_SLOT = Pattern.compile("kvorum_slot_([a-z0-9-]*):(\\d{1,5})");

    private final Network network;
    private final Map<String, Integer> slotOfBucket = new HashMap<>();
    private final List<Address> seeds;
    private final Map<Address, Node> nodes = new LinkedHashMap<>();
    private final @Nullable Node[] homeOfSlot = new Node[Slots.COUNT];
    private Homes homes = new Homes(List.of(), List.of());
    private String lastTrouble = "none has answered yet";
    private long nextProbeMs = Long.MIN_VALUE;
    private long nextRenewalMs = Long.MIN_VALUE;
    private int turn;
    private boolean takesIds;
    private final Set<Address> overdue = new HashSet<>();

    private enum Health {
        SERVING,
        /** The node answers, but cannot serve all keys. It may be on the minority side of a network partition. */
        IMPAIRED,
        /** The node gets no requests until it has answered a probe. */
        UNREACHABLE
    }

    private static final class Node {
        final Address address;
        Health health = Health.UNREACHABLE;
        boolean probing;
        boolean hasCommands;
        long failedProbes;

        /** Set if this is a seed whose last probe reached another cluster: moves the client there. */
        @Nullable
        Runnable join;

        /** Why the node's last probe was shut out, if it was. */
        @Nullable
        KvorumException refusal;

        Node(Address address) {
            this.address = address;
        }
    }

    private final class Question implements Exchange {
        private final Node node;
        private final Request request;
        private final Consumer<String> then;
        private @Nullable Runnable join;

        Question(Node node, Request request, Consumer<String> then) {
            this.node = node;
            this.request = request;
            this.then = then;
        }

        @Override
        public Request request() {
            return request;
        }

        @Override
        public void onOtherCluster(Runnable join) {
            this.join = seeds.contains(node.address) ? join : null;
        }

        @Override
        public void onReply(Reply reply) {
            if (join != null && node.join == null) {
                // Earlier failures may stem from a network partition that has just ended.
                nodes.values().forEach(each -> each.failedProbes = 0);
            }
            node.join = join;
            KvorumException failure = reply instanceof Reply.Failed failed ? failed.failure() : null;
            node.refusal = failure != null && failure.code().shutsOut() ? failure : null;
            // A node that asks the client to wait, as one does while it starts, is not gone.
            node.failedProbes = failure == null || failure.retryAfterMs() > 0 ? 0 : node.failedProbes + 1;
            if (reply instanceof Reply.Bytes answer) {
                then.accept(answer.text());
            } else {
                node.probing = false;
                becomeUnreachable(node, failure == null ? node.address + " is not a Kvorum node" : failure.detail());
            }
        }
    }

    Router(Network network, List<Address> seeds) {
        this.network = network;
        this.seeds = seeds;
        seeds.forEach(seed -> nodes.put(seed, new Node(seed)));
    }

    int slotOf(Target.HomeOf target) {
        Integer only = target.bucket() == null ? null : slotOfBucket.get(Slots.withoutDatabase(target.bucket()));
        return only == null ? target.slot() : only;
    }

    /** The slot's home, unless another node is in better health. Null if none is reachable. */
    @Nullable
    Address choose(int slot) {
        Node home = homeOfSlot[slot];
        if (home != null && home.health == Health.SERVING) {
            return home.address;
        }
        List<Node> serving = nodesThatAre(Health.SERVING);
        List<Node> best = serving.isEmpty() ? nodesThatAre(Health.IMPAIRED) : serving;
        if (home != null && best.contains(home)) {
            return home.address;
        }
        return best.isEmpty() ? null : best.get(slot % best.size()).address;
    }

    /** Like {@link #choose}, but prefers a node with the {@code KV.*} commands to a home without them. */
    @Nullable
    Address chooseWithCommands(int slot) {
        Address chosen = choose(slot);
        if (chosen == null || hasCommands(chosen)) {
            return chosen;
        }
        List<Node> able = nodesThatAre(Health.SERVING).stream()
                .filter(node -> node.hasCommands)
                .toList();
        return able.isEmpty() ? chosen : able.get(slot % able.size()).address;
    }

    boolean hasCommands(Address address) {
        Node node = nodes.get(address);
        return node != null && node.hasCommands;
    }

    /** Whether a node has said that the cluster's feature level allows idempotency keys. That level never falls. */
    boolean takesIds() {
        return takesIds;
    }

    /** Whether the slot has another home that serves, while this node owes the answer to a probe or is gone. */
    boolean hasReplaced(Address address, int slot) {
        Node node = nodes.get(address);
        Node home = homeOfSlot[slot];
        boolean isSilent = node == null || node.probing || node.health == Health.UNREACHABLE;
        return isSilent && home != null && home.health == Health.SERVING && !home.address.equals(address);
    }

    /** A request has waited long for this node. The next probes come early, and include it. */
    void onOverdue(Address address) {
        overdue.add(address);
    }

    /** The failure of a request for which no node can be chosen. A seed's refusal says most. */
    KvorumException whyNoNode() {
        return seeds.stream()
                .flatMap(seed -> Stream.ofNullable(Objects.requireNonNull(nodes.get(seed)).refusal))
                .findFirst()
                .orElseGet(() ->
                        KvorumException.notApplied(ErrorCode.UNREACHABLE, "no node is reachable: " + lastTrouble));
    }

    /**
     * Whether every node has shut the client out, so that waiting is of no use. One node is not enough: it may not have
     * learned of a new user yet, or its address may have passed to another cluster.
     */
    boolean isShutOut() {
        return nodes.values().stream().allMatch(node -> node.refusal != null);
    }

    /** The next tick asks the nodes again, and until they answer requests wait. */
    void onAccessChanged() {
        nodes.values().forEach(node -> node.refusal = null);
        nextProbeMs = Long.MIN_VALUE;
    }

    /** Marks the node as unreachable or impaired if the failure suggests that another node would do better. */
    void onFailure(Address address, KvorumException failure) {
        Node node = nodes.get(address);
        if (node == null) {
            return;
        }
        ErrorCode code = failure.code();
        if (code == ErrorCode.UNREACHABLE || code == ErrorCode.CONNECTION_LOST || code.shutsOut()) {
            becomeUnreachable(node, failure.detail());
        } else if (code == ErrorCode.STARTING || code == ErrorCode.FENCED || code == ErrorCode.QUORUM_UNAVAILABLE) {
            node.health = Health.IMPAIRED;
        } else if (code == ErrorCode.NODES_TOO_OLD && !takesIds) {
            node.hasCommands = false;
        }
    }

    /**
     * Polls nodes for their health and the topology, once a second or faster while a home is unhealthy. Each time it
     * asks one healthy node, in rotation, and all unhealthy ones.
     */
    void tick(long nowMs) {
        renewBalanced(nowMs);
        long earlyMs = isInTrouble() || !overdue.isEmpty() ? PROBE_MS - PROBE_IN_TROUBLE_MS : 0;
        if (nowMs + earlyMs < nextProbeMs) {
            return;
        }
        nextProbeMs = nowMs + PROBE_MS;
        overdue.stream()
                .flatMap(address -> Stream.ofNullable(nodes.get(address)))
                .forEach(this::probe);
        overdue.clear();
        List<Node> serving = nodesThatAre(Health.SERVING).stream()
                .filter(node -> !node.probing)
                .toList();
        if (!serving.isEmpty()) {
            probe(serving.get(Math.floorMod(turn++, serving.size())));
        }
        nodesThatAre(Health.IMPAIRED).forEach(this::probe);
        nodesThatAre(Health.UNREACHABLE).forEach(this::probe);
    }

    /** A seed that is no node's address may be a Service, and so may the only node, which the single endpoint shows. */
    private void renewBalanced(long nowMs) {
        if (nowMs < nextRenewalMs) {
            return;
        }
        nextRenewalMs = nowMs + RENEW_MS;
        for (Address address : nodes.keySet()) {
            if (homes.nodes().size() == 1
                    || (!homes.nodes().isEmpty() && !homes.nodes().contains(address))) {
                network.renew(address);
            }
        }
    }

    /**
     * Moves to the cluster that answers at a seed, once no node of the former one answers, as after a restore. Learned
     * addresses never cause this, because they may have passed to the pods of any cluster.
     *
     * @return whether the client has moved
     */
    boolean followSeeds() {
        Runnable join = null;
        for (Node node : nodes.values()) {
            if (node.failedProbes < PROBES_UNTIL_GONE) {
                return false;
            }
            join = join == null ? node.join : join;
        }
        if (join == null) {
            return false;
        }
        join.run();
        nodes.clear();
        seeds.forEach(seed -> nodes.put(seed, new Node(seed)));
        Arrays.fill(homeOfSlot, null);
        homes = new Homes(List.of(), List.of());
        takesIds = false;
        nextProbeMs = Long.MIN_VALUE;
        return true;
    }

    /** A node that shuts the client out is not asked more often, since each try costs it a handshake. */
    private boolean isInTrouble() {
        for (Homes.Range range : homes.ranges()) {
            Node home = homeOfSlot[range.first()];
            if (home != null && home.health != Health.SERVING && home.refusal == null) {
                return true;
            }
        }
        return homes.ranges().isEmpty() && !isShutOut();
    }

    private void probe(Node node) {
        if (!node.probing) {
            node.probing = true;
            ask(node, STATE, state -> ask(node, Homes.QUESTION, lines -> onProbed(node, state, lines)));
        }
    }

    private void ask(Node node, Request request, Consumer<String> then) {
        network.send(node.address, new Question(node, request, then));
    }

    private void onProbed(Node node, String state, String lines) {
        node.probing = false;
        node.health = state.contains("cluster_state:ok") ? Health.SERVING : Health.IMPAIRED;
        node.hasCommands = state.contains("kvorum_commands:1");
        takesIds |= state.contains("kvorum_idempotency:1");
        // A partitioned node thinks the others are dead, so use its topology only if no healthy node is known.
        if (node.health == Health.SERVING || nodesThatAre(Health.SERVING).isEmpty()) {
            learnSlots(state);
            try {
                adopt(Homes.parse(lines).toldBy(node.address));
            } catch (IllegalArgumentException malformed) {
                becomeUnreachable(node, node.address + ": " + malformed.getMessage());
            }
        }
    }

    private void learnSlots(String state) {
        slotOfBucket.clear();
        ONE_SLOT.matcher(state)
                .results()
                .forEach(line -> slotOfBucket.put(line.group(1), Integer.parseInt(line.group(2)) % Slots.COUNT));
    }

    private void adopt(Homes next) {
        if (next.nodes().isEmpty() || next.equals(homes)) {
            return;
        }
        homes = next;
        // Keep the seed addresses: their DNS names still reach the cluster after all nodes have got new addresses.
        nodes.keySet()
                .removeIf(address -> !seeds.contains(address) && !next.nodes().contains(address));
        next.nodes().forEach(address -> nodes.putIfAbsent(address, new Node(address)));
        Arrays.fill(homeOfSlot, null);
        for (Homes.Range range : next.ranges()) {
            Arrays.fill(homeOfSlot, range.first(), range.last() + 1, nodes.get(range.home()));
        }
        nodesThatAre(Health.UNREACHABLE).forEach(this::probe);
    }

    private void becomeUnreachable(Node node, String reason) {
        node.health = Health.UNREACHABLE;
        lastTrouble = reason;
    }

    private List<Node> nodesThatAre(Health health) {
        return nodes.values().stream().filter(node -> node.health == health).toList();
    }
}
