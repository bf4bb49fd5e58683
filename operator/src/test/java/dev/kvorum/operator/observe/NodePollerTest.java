package dev.kvorum.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.FakeSettings;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.ChangeLogReport;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.NodeReport.State;
import dev.kvorum.operator.node.RingAdmin;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.NodeWatch.Pace;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodePollerTest {

    private static final ClusterRef DEMO = new ClusterRef("default", "demo", "uid");
    private static final Door HERE = new Door("10.0.0.1", 9600, "token");
    private static final Door THERE = new Door("10.0.0.2", 9600, "token");

    private final Node node = new Node();
    private volatile Instant now = Instant.EPOCH;
    private final NodePoller poller =
            new NodePoller(node, FakeSettings.of(Duration.ofMillis(1), Duration.ofSeconds(10)), () -> now);
    private final ConcurrentLinkedQueue<ClusterRef> woken = new ConcurrentLinkedQueue<>();

    NodePollerTest() {
        poller.onNews(woken::add);
    }

    @AfterEach
    void stop() {
        poller.stop();
    }

    @Test
    void nothingIsKnownBeforeTheFirstAnswerAndThatWakesTheCluster() {
        CountDownLatch mayAnswer = node.holdBack(HERE);
        assertThat(answer(HERE)).isInstanceOf(NodeAnswer.NotAsked.class);

        mayAnswer.countDown();
        await().until(() -> !woken.isEmpty());

        assertThat(woken).containsExactly(DEMO);
        assertThat(answer(HERE).heard()).isPresent();
    }

    @Test
    void calmNodeWakesNobody() {
        answer(HERE);
        await().until(() -> node.asked.get() >= 20);

        assertThat(woken).hasSize(1);
    }

    @Test
    void aNewRecoveryPointIsKeptButWakesNobodyUntilItIsOverdueOrUnsettled() {
        node.state = State.READY;
        node.changeLog = new ChangeLogReport("archiving", 5_000, "first", 10L, "from", 0, null, true);
        await().until(() -> answer(HERE).heard().isPresent() && woken.size() == 1);

        node.changeLog = new ChangeLogReport("archiving", 5_000, "second", 20L, "from", 0, null, true);
        await().until(() -> Objects.equals(answer(HERE).heard().orElseThrow().changeLog(), node.changeLog));
        int asked = node.asked.get();
        await().until(() -> node.asked.get() > asked + 1);
        assertThat(woken).hasSize(1);

        node.changeLog = new ChangeLogReport("archiving", 5_000, "second", 20L, "from", 0, null, false);
        await().until(() -> woken.size() == 2);
        node.changeLog = new ChangeLogReport("archiving", 5_000, "second", 120_001L, "from", 0, null, false);
        await().until(() -> woken.size() == 3);
    }

    @Test
    void changedAnswerAndSilenceWakeTheCluster() {
        answer(HERE);
        await().until(() -> woken.size() == 1);

        node.state = State.FENCED;
        await().until(() -> woken.size() == 2);
        assertThat(answer(HERE).heard()).map(NodeReport::state).contains(State.FENCED);

        node.silent = true;
        await().until(() -> woken.size() == 3);
        assertThat(answer(HERE)).isEqualTo(new NodeAnswer.Silent("10.0.0.1:9600 does not answer"));
    }

    @Test
    void podWithANewAddressIsAskedAnew() {
        answer(HERE);
        await().until(() -> answer(HERE).heard().isPresent());

        CountDownLatch mayAnswer = node.holdBack(THERE);
        assertThat(answer(THERE)).isInstanceOf(NodeAnswer.NotAsked.class);

        mayAnswer.countDown();
        await().until(() -> answer(THERE).heard().isPresent());
    }

    @Test
    void theNodesOfADeletedClusterAreForgotten() {
        await().until(() -> answer(HERE).heard().isPresent());

        poller.pollOnlyIf(cluster -> false);

        await().until(() -> answer(HERE) instanceof NodeAnswer.NotAsked);
    }

    @Test
    void progressOfACopyWakesTheClusterOnceInFiveSeconds() {
        node.state = State.RECOVERING;
        answer(HERE);
        await().until(() -> node.asked.get() >= 20);
        assertThat(woken).hasSize(1);

        now = Instant.EPOCH.plusSeconds(5);
        await().until(() -> woken.size() == 2);
        assertThat(answer(HERE).progress()).map(CopyReport::keys).contains(2L);

        node.state = State.READY;
        await().until(() -> woken.size() == 3);
        assertThat(answer(HERE).progress()).isEmpty();
        assertThat(node.askedForProgress).hasValue(2);
    }

    @Test
    void olderNodeThatTellsNoProgressIsStillHeard() {
        node.state = State.RECOVERING;
        node.isOld = true;

        await().until(() -> answer(HERE).heard().isPresent());

        assertThat(answer(HERE).progress()).isEmpty();
    }

    @Test
    void progressOfARingChangeWakesSeldomAndItsEndAtOnce() {
        node.state = State.READY;
        node.isMoving = true;
        answer(HERE);
        await().until(() -> node.asked.get() >= 3);
        assertThat(woken).hasSize(1);

        now = now.plusSeconds(5);
        await().until(() -> woken.size() == 2);

        node.isMoving = false;
        await().until(() -> woken.size() >= 3);
    }

    @Test
    void largeClusterIsAskedForItsMembersOnlyWithinTheBudgetOrAfterANodeHasChanged() {
        node.state = State.READY;
        node.others = 150;
        Map<String, Door> doors = new TreeMap<>();
        IntStream.range(0, 150).forEach(pod -> doors.put("pod-" + pod, new Door("10.0.1." + pod, 9600, "token")));
        poller.watch(DEMO, doors, Pace.SETTLING);
        await().until(() -> node.asked.get() > 2 * 150 && woken.size() == 150);
        assertThat(node.askedForMembers).hasValue(150);

        now = now.plusSeconds(1);
        await().until(() -> node.askedForMembers.get() == 2 * 150);
        node.epoch = 1;
        await().until(() -> woken.size() == 2 * 150);
        node.state = State.DRAINING;
        await().until(() -> woken.size() == 3 * 150);
    }

    private NodeAnswer answer(Door door) {
        return Objects.requireNonNull(
                poller.watch(DEMO, Map.of("demo-zone-a-0", door), Pace.SETTLING).get("demo-zone-a-0"));
    }

    /** A fake node that answers at every address. It belongs to no cluster until a test sets another state. */
    private static final class Node implements NodeAdmin {
        private final AtomicInteger asked = new AtomicInteger();
        private final Map<Door, CountDownLatch> heldBack = new ConcurrentHashMap<>();
        private volatile State state = State.EMPTY;
        private volatile boolean silent;
        private volatile boolean isOld;
        private volatile boolean isMoving;
        private volatile int others;
        private volatile long epoch;
        private volatile @Nullable ChangeLogReport changeLog;
        private final AtomicInteger askedForMembers = new AtomicInteger();
        private final AtomicInteger askedForProgress = new AtomicInteger();

        /** Delays the answers from this address until the returned latch is opened. */
        CountDownLatch holdBack(Door door) {
            CountDownLatch mayAnswer = new CountDownLatch(1);
            heldBack.put(door, mayAnswer);
            return mayAnswer;
        }

        @Override
        public NodeReport node(Door door) {
            asked.incrementAndGet();
            try {
                heldBack.getOrDefault(door, new CountDownLatch(0)).await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new NodeAdminException(door + " was not waited for", 0);
            }
            if (silent) {
                throw new NodeAdminException(door + " does not answer", 0);
            }
            return report();
        }

        private NodeReport report() {
            return new NodeReport(
                    "id",
                    "demo-zone-a-0",
                    "zone-a",
                    state,
                    null,
                    null,
                    epoch,
                    null,
                    "0.1.0",
                    0,
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    true,
                    false,
                    null,
                    0,
                    Map.of(),
                    0,
                    null,
                    null,
                    null,
                    changeLog);
        }

        @Override
        public List<MemberReport> members(Door door) {
            askedForMembers.incrementAndGet();
            return isMoving
                    ? List.of(new MemberReport("id", "demo-zone-a-0", "alive", true, true, false, "active", null))
                    : Collections.nCopies(
                            others, new MemberReport("other", "other", "alive", false, false, false, "active", null));
        }

        @Override
        public long openSession(Door door, String operator) {
            throw new AssertionError("a poller only asks");
        }

        @Override
        public void changeSettings(Door door, Map<String, @Nullable String> settings) {
            throw new AssertionError("a poller only asks");
        }

        @Override
        public void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
            throw new AssertionError("a poller only asks");
        }

        @Override
        public void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
            throw new AssertionError("a poller only asks");
        }

        @Override
        public CopyReport copying(Door door) {
            int times = askedForProgress.incrementAndGet();
            if (isOld) {
                throw new NodeAdminException("no such route", 404);
            }
            return new CopyReport(1, 63, times, times, times, null);
        }

        @Override
        public Optional<TransitionReport> transitions(Door door) {
            var change = new TransitionReport.Change("change", 384, 1, asked.get(), null, null);
            return isMoving
                    ? Optional.of(new TransitionReport(
                            asked.get(), List.of(), new RingOrder.Throttle(2, 1), change, List.of()))
                    : Optional.empty();
        }

        @Override
        public RingAdmin resizing() {
            throw new AssertionError("a poller only asks");
        }

        @Override
        public RingReport ring(Door door) {
            throw new AssertionError("a node without a ring is not asked for it");
        }

        @Override
        public void found(Door door, BootstrapDocument document) {
            throw new AssertionError("asking never sends anything");
        }
    }
}
