package dev.kvorum.operator.fake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fakes how the authority adds and retires members and changes the ring. A ring change ends at once, unless the test
 * has called {@link #hold}, or it needs a node that is down.
 */
public final class FakeRing {
    private final BootstrapDocument founding;
    private final List<Node> members;
    private final List<RingOrder> orders = new ArrayList<>();
    private final List<TransitionReport.Move> moves = new ArrayList<>();
    private final Set<String> lost = new HashSet<>();
    private final Set<String> incomplete = new HashSet<>();
    private List<String> awaited = List.of();
    private List<String> yielding = List.of();
    private String loss = "none";
    private List<String> holders;
    private List<String> owners;
    private RingOrder.Throttle throttle = new RingOrder.Throttle(2, 128 << 20);
    private @Nullable String running;
    private List<String> seated = List.of();
    private boolean isByZone;
    private boolean isHeld;
    private Set<String> down = Set.of();
    private int featureLevel;
    private long epoch = 1;
    private int shards;

    FakeRing(BootstrapDocument founding) {
        this.founding = founding;
        members = new ArrayList<>(founding.nodes());
        holders = members.stream().map(Node::id).toList();
        owners = holders;
        shards = founding.shards();
    }

    public void hold() {
        isHeld = true;
    }

    public void yieldToClientsOf(String pod) {
        yielding = List.of(id(pod));
    }

    /** Lets the held change stand in this move. It ends when the nodes that the move needs are declared lost. */
    public void standIn(String stage, String from, String to, String... awaitedPods) {
        moves.add(new TransitionReport.Move(
                id(from), id(to), stage, Stream.of(awaitedPods).map(this::id).toList()));
    }

    /** Marks the node in this pod as incomplete in all its shards, whose barriers wait for the other pods. */
    public void lack(String pod, String... awaitedPods) {
        incomplete.add(id(pod));
        awaited = Stream.of(awaitedPods).map(this::id).toList();
    }

    public void weigh(String id, int weight) {
        members.replaceAll(node -> node.id().equals(id)
                ? new Node(id, node.name(), node.zone(), weight, node.host(), node.ports())
                : node);
    }

    /** Gives each shard one replica in each zone from now on. Otherwise it lies on neighbours in the list of nodes. */
    public void placeByZone() {
        isByZone = true;
    }

    /** Makes the nodes in these pods the voters. The first leads. */
    public void seat(String... pods) {
        seated = Stream.of(pods).map(this::id).toList();
    }

    public void loseWrites() {
        loss = "possible";
    }

    public String id(String pod) {
        return members.stream()
                .filter(node -> node.name().equals(pod))
                .findFirst()
                .orElseThrow()
                .id();
    }

    public boolean isLost(String id) {
        return lost.contains(id);
    }

    public void finish() {
        moves.clear();
        isHeld = false;
        running = null;
        holders = owners;
        epoch++;
    }

    /** The operator's requests about shards and members that this fake has accepted, oldest first. */
    public List<RingOrder> orders() {
        return List.copyOf(orders);
    }

    public List<Node> members() {
        return List.copyOf(members);
    }

    boolean has(String id) {
        return members.stream().anyMatch(node -> node.id().equals(id));
    }

    List<String> voters() {
        if (!seated.isEmpty()) {
            return seated;
        }
        return holders.containsAll(founding.voters()) ? founding.voters() : holders.subList(0, 3);
    }

    /**
     * Adds the node in this pod as a member, and returns its id. If the pod is a member already, its node has lost its
     * volume, and gets its former id back.
     */
    String join(String id, String pod, String zone) {
        Optional<Node> known =
                members.stream().filter(node -> node.name().equals(pod)).findFirst();
        if (known.isEmpty()) {
            members.add(new Node(id, pod, zone, 1, pod, members.getFirst().ports()));
            epoch++;
        }
        known.map(Node::id).ifPresent(lost::remove);
        return known.map(Node::id).orElse(id);
    }

    void order(RingOrder order) {
        if (order instanceof RingOrder.LoseIfSafe again && lost.contains(again.id())) {
            return;
        }
        switch (order) {
            case RingOrder.Change change -> change(change);
            case RingOrder.Retire(String id) -> {
                assertThat(holders).doesNotContain(id);
                assertThat(owners).doesNotContain(id);
                members.removeIf(node -> node.id().equals(id));
            }
            case RingOrder.Split(int doubled) -> {
                assertThat(running).isNull();
                assertThat(doubled).isEqualTo(2 * shards);
                shards = doubled;
            }
            case RingOrder.MoveHome move -> assertThat(move.epoch()).isEqualTo(epoch);
            case RingOrder.DeleteBucket _ -> epoch++;
            case RingOrder.Lose lose -> lose(lose.id());
            case RingOrder.LoseIfSafe lose -> lose(lose.id());
            case RingOrder.Throttle asked -> throttle = asked;
        }
        orders.add(order);
        epoch++;
    }

    /** Ends the rebuild of the node in this pod. */
    public void complete(String pod) {
        incomplete.remove(id(pod));
    }

    private void lose(String id) {
        lost.add(id);
        incomplete.add(id);
        if (moves.removeIf(move -> move.needs().anyMatch(id::equals)) && moves.isEmpty()) {
            finish();
        }
    }

    private void change(RingOrder.Change change) {
        assertThat(change.supersedes()).isEqualTo(running);
        owners = change.nodes().stream().map(RingOrder.Share::id).toList();
        assertThat(owners).allMatch(this::has);
        change.nodes().forEach(share -> weigh(share.id(), share.weight()));
        assertThat(owners).noneMatch(lost::contains);
        running = "change-" + epoch;
        goOn();
    }

    /** Tells which nodes are down now, by id. */
    void see(Set<String> ids, int level) {
        down = ids;
        featureLevel = level;
        goOn();
    }

    private void goOn() {
        if (running != null && !isHeld && members.stream().noneMatch(this::holdsUp)) {
            finish();
        }
    }

    /** From feature level 12, moves wait only for their source and target. Before that they need every replica. */
    private boolean holdsUp(Node node) {
        if (!down.contains(node.id())
                || lost.contains(node.id())
                || !(holders.contains(node.id()) || owners.contains(node.id()))) {
            return false;
        }
        boolean movesWithinZones = members.stream().map(Node::zone).distinct().count() == founding.factor();
        return featureLevel < 12
                || members.stream()
                        .filter(other -> !movesWithinZones || other.zone().equals(node.zone()))
                        .anyMatch(other -> holders.contains(other.id()) != owners.contains(other.id()));
    }

    /** The pods whose nodes hold shards. During a ring change, those that held them before it. */
    public List<String> holders() {
        return members.stream()
                .filter(node -> holders.contains(node.id()))
                .map(Node::name)
                .sorted()
                .toList();
    }

    /** A fixed cost estimate for a ring change, in which each of the requested nodes receives 1 GiB. */
    PlanReport plan(RingOrder.Change change) {
        return new PlanReport(
                24,
                24,
                3L << 30,
                20,
                0,
                List.of(),
                members.stream()
                        .filter(node -> change.nodes().stream()
                                .anyMatch(share -> share.id().equals(node.id())))
                        .map(node -> new PlanReport.Intake(node.name(), 1 << 30))
                        .toList());
    }

    TransitionReport transitions() {
        return new TransitionReport(
                epoch,
                members.stream()
                        .filter(node -> owners.contains(node.id()))
                        .map(node -> new TransitionReport.Owner(node.id(), node.name(), node.zone(), node.weight()))
                        .toList(),
                throttle,
                running == null ? null : new TransitionReport.Change(running, 24, 12, 1_000, 10L, yielding),
                moves);
    }

    long epoch() {
        return epoch;
    }

    String hash() {
        return "%016x".formatted(founding.hashCode() + epoch);
    }

    RingReport report() {
        return new RingReport(
                founding.clusterId(),
                epoch,
                hash(),
                shards,
                founding.factor(),
                members,
                IntStream.range(0, shards).mapToObj(this::row).toList());
    }

    private String holderIn(int zone, int shard) {
        List<Node> nodes =
                members.stream().filter(node -> holders.contains(node.id())).toList();
        String name = nodes.stream().map(Node::zone).distinct().toList().get(zone);
        List<Node> within =
                nodes.stream().filter(node -> node.zone().equals(name)).toList();
        return within.get(shard % within.size()).id();
    }

    private RingReport.Row row(int shard) {
        List<String> replicas = IntStream.range(0, founding.factor())
                .mapToObj(replica ->
                        isByZone ? holderIn(replica, shard) : holders.get((shard + replica) % holders.size()))
                .toList();
        return new RingReport.Row(
                shard, replicas, replicas.stream().filter(incomplete::contains).toList(), awaited, loss);
    }
}
