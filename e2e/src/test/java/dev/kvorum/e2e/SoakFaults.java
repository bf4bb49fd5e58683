package dev.kvorum.e2e;

import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.StandInGround;
import dev.kvorum.e2e.soak.StalledClients;
import dev.kvorum.e2e.soak.Timeline;
import dev.kvorum.testkit.Cleanup;
import dev.kvorum.testkit.CpuCgroups;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Shell;
import dev.kvorum.testkit.SlowLinks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Injects one fault at a time. Every kind occurs once before any occurs again.
 * The seed fixes their order, and what is drawn for each.
 */
final class SoakFaults {

    private enum Kind {
        KILL("kill -9 of a node"),
        KILL_MANY("kill -9 of all nodes but one"),
        KILL_OPERATOR("kill -9 of the operator"),
        PAUSE("pause"),
        ISOLATION("isolation of a zone"),
        PARTITION("partition between two zones"),
        FULL_DISK("full disk"),
        ROLLING_RESTART("rolling restart"),
        DNS_OUTAGE("DNS outage"),
        HUNG_VOLUME("hung volume"),
        SLOW_SYNCS("slow syncs"),
        STARVED_CPU("starved CPU"),
        PACKET_LOSS("packet loss"),
        HUNG_OPERATOR("hung operator"),
        HUNG_API_SERVER("hung API server"),
        SLOW_LINKS("slowdown of all links"),
        STOPPED_STORE("stop of the backup store"),
        HUNG_STORE("hang of the backup store"),
        STALLED_CLIENTS("stall of some clients");

        private final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    /**
     * @param healthy those of the zones' first nodes that had to serve during the fault
     * @param recovered when all nodes served again
     */
    record Injected(String title, Timeline.Span span, List<String> healthy, Instant begun, Instant recovered) {}

    /** @param excused the nodes that need not serve, which are all if several have failed */
    private record Effect(String detail, List<Node> excused) {}

    /** The kinds to inject, in their order. Without any, all are shuffled. */
    private static final List<Kind> CHOSEN = Stream.of(
                    System.getProperty("kvorum.e2e.faults", "").split(",", -1))
            .filter(name -> !name.isEmpty())
            .map(Kind::valueOf)
            .toList();

    /** Long enough to judge availability, and too short for a liveness probe to restart a node. */
    private static final Duration OUTAGE = Duration.ofSeconds(25);

    /** What the links between nodes take while they have no fault. */
    static final Duration ROUND_TRIP = Duration.ofMillis(1);

    private final StandInGround ground;
    private final SoakCluster cluster;
    private final Timeline timeline;
    private final SplittableRandom seeds;
    private final List<Kind> due = new ArrayList<>();
    private final SlowLinks links;
    private final S3Server store;
    private int count;

    SoakFaults(SoakCluster cluster, SlowLinks links, S3Server store, Timeline timeline, long seed) {
        this.ground = cluster.ground();
        this.cluster = cluster;
        this.timeline = timeline;
        this.seeds = new SplittableRandom(seed);
        this.links = links;
        this.store = store;
    }

    int count() {
        return count;
    }

    boolean hasInjectedEachKind() {
        return count >= (CHOSEN.isEmpty() ? Kind.values().length : CHOSEN.size());
    }

    /** Returns when the fault has ended, and all nodes are ready again. */
    Injected injectNext() throws IOException {
        if (due.isEmpty()) {
            due.addAll(List.of(Kind.values()));
            Collections.shuffle(due, seeds);
        }
        Kind kind = CHOSEN.isEmpty() ? due.removeLast() : CHOSEN.get(count % CHOSEN.size());
        Node leader = cluster.redisLeader();
        List<Cleanup> reservations = reserveCpu();
        double from = timeline.now();
        Instant begun = Instant.now();
        System.out.printf("%5.0f s: %s, at %s%n", from, kind.title, begun);
        Effect effect = new Effect("did not end", List.of());
        try {
            effect = inject(kind, leader, seeds.split());
        } finally {
            timeline.addFault(from, kind.title, effect.detail);
            System.out.printf("%5.0f s:   %s%n", timeline.now(), effect.detail);
        }
        var span = new Timeline.Span(from, timeline.now());
        reservations.forEach(Cleanup::close);
        List<String> healthy = new ArrayList<>(cluster.firstNodes());
        effect.excused.forEach(node -> healthy.remove(node.name()));
        count++;
        SoakCluster.await(
                "all nodes are ready", () -> cluster.findNodes().stream().allMatch(cluster::isReady));
        SoakCluster.await("all nodes serve", () -> cluster.findNodes().stream().allMatch(cluster::serves));
        cluster.crashes().assertNone();
        return new Injected(kind.title, span, healthy, begun, Instant.now());
    }

    /** A process that starts would otherwise take most of the two cores, whereas a pod has a CPU of its own. */
    private List<Cleanup> reserveCpu() throws IOException {
        List<Cleanup> reservations = new ArrayList<>();
        for (Node node : cluster.findNodes()) {
            if (cluster.isReady(node)) {
                reservations.add(CpuCgroups.reserve(pid(node)));
            }
        }
        return reservations;
    }

    /** The faults that slow a node down strike the leader of the single-shard Redis, on which most depends. */
    private Effect inject(Kind kind, Node leader, SplittableRandom random) throws IOException {
        List<Node> all = cluster.findNodes();
        List<Node> mortal = all.stream()
                .filter(node -> !node.name().equals(cluster.survivor()))
                .toList();
        List<String> zones = new ArrayList<>(SoakCluster.ZONES);
        Collections.shuffle(zones, random);
        List<Node> first = in(all, zones.subList(0, 1));
        Duration time = Duration.ofMillis(random.nextLong(500, 20_000));
        return switch (kind) {
            case KILL -> kill(List.of(mortal.get(random.nextInt(mortal.size()))));
            case KILL_MANY -> new Effect(kill(mortal).detail, all);
            case KILL_OPERATOR -> killOperator();
            case PAUSE -> pause(all.get(random.nextInt(all.size())), time);
            case ISOLATION -> new Effect(separate(first, in(all, zones.subList(1, 3)), time), first);
            case PARTITION -> new Effect(separate(first, in(all, zones.subList(1, 2)), OUTAGE), List.of());
            case FULL_DISK -> fill(first.getFirst(), random.nextInt(3) * 60L, time.plusSeconds(10));
            case ROLLING_RESTART -> new Effect(restartInTurn(mortal), all);
            case DNS_OUTAGE -> removeNames();
            case HUNG_VOLUME -> delaySyncs(leader, OUTAGE);
            case SLOW_SYNCS -> delaySyncs(leader, Duration.ofMillis(random.nextLong(200, 1_500)));
            case STARVED_CPU -> starve(leader, random.nextInt(30, 60));
            case PACKET_LOSS -> losePackets(leader, all, random.nextInt(10, 30));
            case HUNG_OPERATOR -> pause(ground.running("operator").getFirst(), OUTAGE);
            case HUNG_API_SERVER -> pause(ground.running("stand-in").getFirst(), OUTAGE);
            case SLOW_LINKS -> slowLinks(Duration.ofMillis(random.nextLong(20, 60)));
            case STOPPED_STORE -> stopStore();
            case HUNG_STORE -> pause(new Node("the S3 server", Long.toString(store.pid()), ""), OUTAGE);
            case STALLED_CLIENTS -> stallClients(all);
        };
    }

    private Effect slowLinks(Duration roundTrip) {
        links.delay(roundTrip);
        try {
            Pause.of(OUTAGE);
        } finally {
            links.delay(ROUND_TRIP);
        }
        return new Effect("round trips of " + roundTrip.toMillis() + " ms", List.of());
    }

    private Effect stopStore() {
        store.kill();
        Pause.of(OUTAGE);
        store.startAgain();
        return new Effect("the S3 server refuses connections", List.of());
    }

    private Effect stallClients(List<Node> all) throws IOException {
        try (var clients = new StalledClients(cluster.client("redis"))) {
            for (Node node : all) {
                if (cluster.firstNodes().contains(node.name())) {
                    clients.stall(cluster.connect(node, "redis"), cluster.connect(node, "redis"));
                }
            }
            Pause.of(OUTAGE);
            return new Effect("they got " + clients.resume() + " values afterwards", List.of());
        }
    }

    private Effect removeNames() throws IOException {
        DnsOutage.cause(cluster.hostsFile(), OUTAGE);
        return new Effect("no name resolves", List.of());
    }

    private Effect delaySyncs(Node node, Duration delay) {
        cluster.syncs().delay(pid(node), delay);
        try {
            Pause.of(OUTAGE);
        } finally {
            cluster.syncs().heal(pid(node));
        }
        return new Effect(node.name() + " with syncs of " + delay.toMillis() + " ms", List.of(node));
    }

    private static Effect starve(Node node, int millicores) throws IOException {
        try (var _ = CpuCgroups.throttle(pid(node), millicores)) {
            Pause.of(OUTAGE);
        }
        return new Effect(node.name() + " with " + millicores + " millicores", List.of(node));
    }

    private static Effect losePackets(Node node, List<Node> all, int percent) {
        List<Node> others = all.stream().filter(other -> !other.equals(node)).toList();
        try (var _ = new LoopbackFilter(List.of(node), others, percent)) {
            Pause.of(OUTAGE);
        }
        return new Effect(node.name() + " loses " + percent + " % of its packets", List.of(node));
    }

    private Effect kill(List<Node> victims) {
        cluster.crashes().expectKills(victims);
        victims.forEach(victim -> process(victim).ifPresent(ProcessHandle::destroyForcibly));
        victims.forEach(this::awaitReplaced);
        return new Effect(names(victims), victims);
    }

    private Effect killOperator() {
        String operator = ground.operator();
        ground.killOperator();
        ground.awaitOperatorAfter(operator, SoakCluster.LIMIT);
        cluster.crashes().onOperatorReplaced();
        return new Effect("the operator", List.of());
    }

    /** A node that is leaving the cluster may end at any moment, so a signal may find no process. */
    private Effect pause(Node node, Duration time) {
        try (var _ = new Cleanup("kill -CONT $1 || true", node.process())) {
            Shell.run("kill", "-STOP", node.process());
            Pause.of(time);
        }
        return new Effect(node.name() + " for " + time.toMillis() + " ms", List.of(node));
    }

    private String separate(List<Node> oneSide, List<Node> otherSide, Duration time) {
        try (var _ = new LoopbackFilter(oneSide, otherSide)) {
            Pause.of(time);
        }
        return names(oneSide) + " from " + names(otherSide) + " for " + time.toMillis() + " ms";
    }

    private Effect fill(Node node, long freeMib, Duration time) {
        LoopVolume volume = Objects.requireNonNull(cluster.volumes().get(node.name()));
        try {
            volume.leaveFree(freeMib << 20);
            Pause.of(time);
        } finally {
            volume.free();
        }
        return new Effect(node.name() + " with " + freeMib + " MiB free for " + time.toMillis() + " ms", List.of(node));
    }

    /** The operator's own rolling restart would not spare the survivor. */
    private String restartInTurn(List<Node> nodes) {
        for (Node node : nodes) {
            cluster.crashes().assertNone();
            ground.run("delete", "pod/" + node.name(), "--wait=false", "--ignore-not-found");
            awaitReplaced(node);
        }
        return names(nodes);
    }

    /** Waits until the node is ready in another process, or a scale-down has removed its pod. */
    private void awaitReplaced(Node former) {
        SoakCluster.await(former.name() + " is back", () -> {
            var successor = cluster.findNodes().stream()
                    .filter(node -> node.name().equals(former.name()))
                    .findFirst();
            return successor.isPresent()
                    ? !successor.get().equals(former) && cluster.isReady(successor.get())
                    : isScaledAway(former);
        });
    }

    private boolean isScaledAway(Node node) {
        int dash = node.name().lastIndexOf('-');
        return ground.get("statefulset/" + node.name().substring(0, dash))
                        .at("/spec/replicas")
                        .asInt()
                <= Integer.parseInt(node.name().substring(dash + 1));
    }

    private static Optional<ProcessHandle> process(Node node) {
        return ProcessHandle.of(pid(node));
    }

    private static long pid(Node node) {
        return Long.parseLong(node.process());
    }

    private static List<Node> in(List<Node> nodes, List<String> zones) {
        return nodes.stream().filter(node -> zones.contains(node.zone())).toList();
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).collect(Collectors.joining(", "));
    }
}
