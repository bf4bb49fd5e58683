package dev.kvorum.operator.observe;

import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import dev.kvorum.operator.observe.NodeWatch.Pace;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Polls the admin API of each node on a virtual thread of its own and keeps the last answer. When an answer differs
 * from the previous one, a pass of the node's KVCluster is triggered.
 *
 * <p>Each pass names the pods to poll ({@link #watch}), and polling of the KVCluster's other pods ends. It also ends
 * ten minutes after the last pass, and when the KVCluster is deleted, whose addresses soon belong to other pods.
 */
@Singleton
public class NodePoller implements NodeWatch {

    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

    /**
     * The progress of copying or moving shards is refreshed only this often. It differs at each poll, and each
     * difference costs a pass and a write of the KVCluster's status.
     */
    private static final Duration PROGRESS_PAUSE = Duration.ofSeconds(5);

    /**
     * The shortest pause between two polls of a node while shards move. The moves may take hours, so polling is slower
     * than during other changes.
     */
    private static final Duration MOVING_PAUSE = Duration.ofSeconds(1);

    private final NodeAdmin admin;
    private final OperatorSettings settings;
    private final InstantSource progressClock;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("ask-node-", 0).factory());
    private final Map<Target, Asked> asked = new ConcurrentHashMap<>();

    private volatile Consumer<ClusterRef> wake = cluster -> {};
    private volatile Predicate<ClusterRef> exists = cluster -> true;

    @Inject
    public NodePoller(NodeAdmin admin, OperatorSettings settings) {
        this(admin, settings, InstantSource.system());
    }

    NodePoller(NodeAdmin admin, OperatorSettings settings, InstantSource progressClock) {
        this.admin = admin;
        this.settings = settings;
        this.progressClock = progressClock;
    }

    /**
     * Sets the listener that is called when a node's answer differs from its previous one. The listener triggers a pass
     * of the node's KVCluster.
     */
    public void onNews(Consumer<ClusterRef> listener) {
        this.wake = listener;
    }

    /** Sets how to tell whether a KVCluster still exists. A deleted one gets no further pass. */
    public void pollOnlyIf(Predicate<ClusterRef> clusterExists) {
        this.exists = clusterExists;
    }

    @Override
    public Map<String, NodeAnswer> watch(ClusterRef cluster, Map<String, Door> doors, Pace pace) {
        var answers = new TreeMap<String, NodeAnswer>();
        PollBudget budget = asked.entrySet().stream()
                .filter(known -> known.getKey().cluster().equals(cluster))
                .findAny()
                .map(known -> known.getValue().budget)
                .orElseGet(PollBudget::new);
        budget.onNodes(doors.size());
        doors.forEach((pod, door) -> {
            Asked node = asked.computeIfAbsent(new Target(cluster, pod, door), target -> begin(target, budget));
            node.watchedAt = Instant.now();
            node.pause = switch (pace) {
                case SETTLING -> settings.pollWhileSettling();
                case AT_REST -> settings.pollAtRest();
            };
            answers.put(pod, node.answer);
        });
        forgetOthers(cluster, doors);
        return answers;
    }

    private void forgetOthers(ClusterRef cluster, Map<String, Door> doors) {
        asked.forEach((target, node) -> {
            if (target.cluster().equals(cluster) && !target.door().equals(doors.get(target.pod()))) {
                node.watchedAt = Instant.EPOCH;
            }
        });
    }

    @PreDestroy
    public void stop() {
        threads.shutdownNow();
    }

    private Asked begin(Target target, PollBudget budget) {
        var node = new Asked(budget);
        threads.execute(() -> askUntilForgotten(target, node));
        return node;
    }

    private void askUntilForgotten(Target target, Asked node) {
        try {
            while (node.watchedAt.isAfter(Instant.now().minus(FORGOTTEN_AFTER)) && exists.test(target.cluster())) {
                NodeAnswer answer = ask(target.door(), node);
                boolean isNews = !answer.calm().equals(node.answer.calm());
                node.answer = answer;
                if (isNews) {
                    wake.accept(target.cluster());
                }
                boolean isMoving = answer instanceof Answered answered && answered.isMoving();
                Duration pause = node.budget.pause(node.pause);
                Thread.sleep(isMoving && pause.compareTo(MOVING_PAUSE) < 0 ? MOVING_PAUSE : pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            asked.remove(target, node);
        }
    }

    private NodeAnswer ask(Door door, Asked node) {
        try {
            NodeReport report = admin.node(door);
            return switch (report.state()) {
                case STARTING -> new NodeAnswer.Silent(Objects.requireNonNullElse(report.reason(), "is starting"));
                case EMPTY -> new NodeAnswer.Answered(report, List.of(), null, null, null);
                case RECOVERING, READY, FENCED, DRAINING ->
                    node.answer instanceof Answered former && isStillGood(former, node, report)
                            ? former
                            : askMember(door, node, report);
            };
        } catch (NodeAdminException e) {
            return new NodeAnswer.Silent(Objects.requireNonNullElse(e.getMessage(), "does not answer"));
        }
    }

    private boolean isStillGood(Answered former, Asked node, NodeReport report) {
        return progressClock.instant().isBefore(node.listsDueAt)
                && report.state() == NodeReport.State.READY
                && report.isLike(former.report())
                && Objects.equals(report.id(), former.report().id())
                && (former.isMoving() || (hasSameRing(report, former.report()) && node.newsSeen == node.budget.news()))
                && !node.budget.isOutdated(former);
    }

    private static boolean hasSameRing(NodeReport one, NodeReport other) {
        return one.epoch() == other.epoch() && Objects.equals(one.ringHash(), other.ringHash());
    }

    private @Nullable CopyReport copying(Door door, Asked node) {
        Instant now = progressClock.instant();
        if (now.isBefore(node.progressDueAt)) {
            return node.answer.progress().orElse(null);
        }
        node.progressDueAt = now.plus(PROGRESS_PAUSE);
        try {
            return admin.copying(door);
        } catch (NodeAdminException e) {
            // Older nodes have no endpoint for copy progress. That must not make them look unreachable.
            return null;
        }
    }

    /**
     * Asks a node that belongs to a cluster for its members, its ring and the progress of a ring change. While shards
     * move, every poll brings a different answer, which would trigger a pass each time. So an answer that differs only
     * in that progress is replaced by the node's previous one. As an exception, the new answer of the authority's
     * leader is passed on every five seconds, to keep the status current.
     */
    private Answered askMember(Door door, Asked node, NodeReport report) {
        node.newsSeen = node.budget.news();
        boolean isUrgent = node.answer instanceof Answered known && known.votes();
        boolean led = node.answer instanceof Answered known && known.leads();
        Answered answer = node.budget.fetch(
                isUrgent,
                () -> new Answered(
                        report,
                        sorted(admin.members(door)),
                        report.state() == NodeReport.State.RECOVERING ? copying(door, node) : null,
                        report.state() == NodeReport.State.FENCED
                                ? null
                                : node.budget.shared(admin.transitions(door).orElse(null), led),
                        null));
        Instant now = progressClock.instant();
        node.listsDueAt = now.plus(node.budget.life(answer).truncatedTo(ChronoUnit.SECONDS));
        if (node.answer instanceof Answered former
                && answer.continues(former)
                && (!answer.leads() || now.isBefore(node.movesDueAt))) {
            return former;
        }
        node.movesDueAt = now.plus(PROGRESS_PAUSE);
        return report.ringHash() == null
                ? answer
                : answer.with(knownRing(report).orElseGet(() -> admin.ring(door)));
    }

    /**
     * Looks for the ring whose hash this report names among those already fetched from nodes. A ring is large, so the
     * operator keeps only one copy.
     */
    private Optional<RingReport> knownRing(NodeReport report) {
        return asked.values().stream()
                .flatMap(node ->
                        node.answer instanceof Answered other ? Stream.ofNullable(other.ring()) : Stream.empty())
                .filter(ring -> ring.clusterId().equals(report.clusterId())
                        && ring.epoch() == report.epoch()
                        && ring.hash().equals(report.ringHash()))
                .findFirst();
    }

    private static List<MemberReport> sorted(List<MemberReport> members) {
        return members.stream().sorted(Comparator.comparing(MemberReport::id)).toList();
    }

    private record Target(ClusterRef cluster, String pod, Door door) {}

    private static final class Asked {
        final PollBudget budget;
        volatile NodeAnswer answer = new NodeAnswer.NotAsked();
        volatile Instant watchedAt = Instant.now();
        Instant progressDueAt = Instant.MIN;
        Instant movesDueAt = Instant.MIN;
        Instant listsDueAt = Instant.MIN;
        long newsSeen;
        volatile Duration pause = Duration.ofSeconds(1);

        Asked(PollBudget budget) {
            this.budget = budget;
        }
    }
}
