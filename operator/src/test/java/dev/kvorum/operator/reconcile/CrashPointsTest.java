package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.desired.NodeConfigMap;
import dev.kvorum.operator.fake.Calls;
import dev.kvorum.operator.fake.Calls.Crash;
import dev.kvorum.operator.fake.Calls.Kind;
import dev.kvorum.operator.fake.Calls.Moment;
import dev.kvorum.operator.fake.Calls.Trouble;
import dev.kvorum.operator.fake.FakeCluster;
import dev.kvorum.operator.fake.FakeHosts;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.observe.Observer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes each of the operator's writes fail in turn while it creates, repairs or updates a cluster. The final state must
 * always be the same.
 *
 * <p>A failure is injected either before or after the write takes effect. A crash after the answer needs no case of its
 * own: the operator keeps no progress in memory, so it equals a crash before the next write.
 *
 * <p>Each case has a fake cluster and an operator of its own, so the cases run in parallel.
 */
@Tag("slow")
class CrashPointsTest {

    private static final Ending UNDISTURBED = Ending.of(Ground.ofThree().runUntilIdle());
    private static final Calls MADE = Ground.ofThree().runUntilIdle().calls();
    private static final int CALLS = MADE.count();

    @Test
    void makingAClusterTakesItsObjectsItsDocumentsAndItsMarks() {
        assertThat(CALLS).isGreaterThan(10 + 3 + 3);
    }

    @ParameterizedTest
    @EnumSource(Moment.class)
    void crashAtAnyCallLeadsToTheSameEnd(Moment moment) {
        everyCallEndsTheSame(moment, Crash::new);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404, 409, 422, 429, 500, 503})
    @Tag("long")
    void refusalOfAnyCallLeadsToTheSameEnd(int code) {
        everyCallEndsTheSame(Moment.BEFORE, () -> FakeCluster.refused(code, "once"));
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 404, 409, 429, 500, 503})
    void refusalOfAnyNodeLeadsToTheSameEnd(int code) {
        callsEndTheSame(MADE.of(Kind.NODE), Moment.BEFORE, () -> new NodeAdminException("once", code));
    }

    @ParameterizedTest
    @EnumSource(Moment.class)
    @Tag("long")
    void timeoutOfAnyCallLeadsToTheSameEnd(Moment moment) {
        everyCallEndsTheSame(moment, () -> new KubernetesClientException("timeout"));
    }

    @ParameterizedTest
    @EnumSource(Moment.class)
    @Tag("long")
    void lostAnswerOfAnyNodeLeadsToTheSameEnd(Moment moment) {
        callsEndTheSame(MADE.of(Kind.NODE), moment, () -> new NodeAdminException("timeout", 0));
    }

    /** The operator has to restore a deleted StatefulSet, a deleted Service and an edited StatefulSet. */
    @ParameterizedTest
    @EnumSource(Moment.class)
    void crashAtAnyCallOfARepairLeadsToTheSameEnd(Moment moment) {
        Calm calm = crashesEndTheSame(moment, CrashPointsTest::damaged, Ground::runUntilIdle);

        assertThat(calm.calls()).isGreaterThan(3);
    }

    /** The operator rolls out a new image, and crashes at each of its calls in turn. */
    @ParameterizedTest
    @EnumSource(Moment.class)
    void crashAtAnyCallOfARollLeadsToTheSameEnd(Moment moment) {
        Calm calm = crashesEndTheSame(moment, CrashPointsTest::changed, Ground::runUntilIdle);

        assertThat(calm.calls()).isGreaterThan(3 + 3);
        assertThat(calm.end().objects()).noneMatch(object -> object.contains("kv-node:0.1.0"));
    }

    /** The operator declares a volume lost, retires its node, and removes its StatefulSet, pod and claim. */
    @Test
    void crashAfterAnyCallOfGivingUpLeadsToTheSameEnd() {
        assertThat(Ending.of(crashesEndTheSame(CrashPointsTest::givenUp)).claims())
                .hasSize(3);
    }

    /** The operator notes the death, marks the claim, declares the volume lost, deletes claim and pod, and invites. */
    @ParameterizedTest
    @EnumSource(Moment.class)
    void crashAtAnyCallOfAReplacementLeadsToTheSameEnd(Moment moment) {
        Calm calm = crashesEndTheSame(
                moment,
                CrashPointsTest::withoutMachine,
                ground -> ground.runUntilIdle().runAfter(Duration.ofMinutes(2)));

        assertThat(calm.end().documents()).as("one for each volume").hasSize(4);
        assertThat(calm.end().nodes()).isEqualTo("3/3");
    }

    private static Ground withoutMachine() {
        FakeHosts hosts = FakeHosts.ofThree();
        hosts.tie("demo-zone-c-0", "kubernetes.io/hostname", "gone");
        hosts.ground().loseHost("demo-zone-c-0");
        return hosts.ground();
    }

    /** The operator takes an inherited cluster from plain to step 3. The fake nodes fail if a step is skipped. */
    @Test
    void crashAfterAnyCallOfLeavingPlainLeadsToTheSameEnd() {
        Ground calm = crashesEndTheSame(() -> {
            Ground ground = Ground.inherited("first-release.yaml");
            ground.change("image: kvorum/kv-node:0.2.0");
            ground.runUntilIdle().nodes.keys.raiseFeatureLevel();
            return ground;
        });

        assertThat(calm.keys().policy().accept()).containsExactly(1);
    }

    /** The operator replaces the peer key in three steps, and meanwhile switches to a new CA. */
    @Test
    void crashAfterAnyCallOfReplacingKeysLeadsToTheSameEnd() {
        Ground calm = crashesEndTheSame(() -> {
            Ground ground = Ground.ofThree().runUntilIdle();
            ground.annotate("replace-ca", "now");
            ground.runUntilIdle().letTimePass(now -> now.plus(Duration.ofDays(90)));
            return ground;
        });

        assertThat(calm.keys().policy().accept()).containsExactly(2);
        assertThat(calm.keys().trusted()).hasSize(1);
    }

    /** Crashes after each call that follows the start, and returns the run without a crash. */
    private static Ground crashesEndTheSame(Supplier<Ground> start) {
        return crashesEndTheSame(Moment.AFTER, start, Ground::runUntilIdle).ground();
    }

    private static Calm crashesEndTheSame(Moment moment, Supplier<Ground> start, UnaryOperator<Ground> run) {
        Ground calm = start.get();
        int first = calm.calls().count();
        Ending end = Ending.of(run.apply(calm));

        IntStream.range(first, calm.calls().count()).parallel().forEach(call -> {
            Ground ground = start.get();
            ground.plan(new Trouble(call, moment, Crash::new));
            assertThat(Ending.of(run.apply(ground))).as("call %d", call).isEqualTo(end);
        });
        return new Calm(calm, calm.calls().count() - first, end);
    }

    /** A run without a crash, and how many calls it has made since its start. */
    private record Calm(Ground ground, int calls, Ending end) {}

    private static Ground givenUp() {
        Ground ground = GivingUpTest.loseLeavingZone(Ground.ofThree().runUntilIdle());
        ground.giveUp("demo-zone-c-0");
        return ground;
    }

    private static Ground changed() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.change("image: kvorum/kv-node:0.2.0\nconfig: {requestTimeoutMs: 500}");
        return ground;
    }

    private static Ground damaged() {
        Ground ground = Ground.ofThree().runUntilIdle();
        ground.api.delete(StatefulSet.class, "demo-zone-b");
        ground.api.delete(Service.class, "demo-nodes");
        ground.api.edit(StatefulSet.class, "demo-zone-a", set -> set.getSpec().setReplicas(0));
        return ground;
    }

    @Test
    void crashAfterTheFirstNodeAcceptedSendsTheSameDocumentEvenIfTheSpecChanged() {
        int first = IntStream.range(0, CALLS)
                .filter(call -> acceptedAfterCrashAt(call) == 1)
                .findFirst()
                .orElseThrow();
        Ground ground = Ground.ofThree();
        ground.plan(new Trouble(first, Moment.AFTER, Crash::new));
        while (ground.nodes.accepted().isEmpty()) {
            ground.runOnce();
        }

        ground.apply("replication: {factor: 3, write: all}");

        assertThat(ground.nodes.accepted()).hasSize(3);
        assertThat(ground.nodes.accepted().values().stream().distinct()).hasSize(1);
        assertThat(ground.nodes.accepted().values())
                .allMatch(document -> document.write().equals("quorum"));
    }

    /**
     * The operator must store the bootstrap document before it sends it to any node. Otherwise it could send a
     * different one to the remaining nodes after a crash.
     */
    @Test
    void documentIsWrittenDownBeforeTheFirstNodeGetsIt() {
        Ground ground = Ground.ofThree();
        while (ground.nodes.sent() == 0) {
            ground.runOnce();
        }

        assertThat(ground.api.get(ConfigMap.class, "demo-config").getData()).containsKey(NodeConfigMap.DOCUMENT);
    }

    private static int acceptedAfterCrashAt(int call) {
        Ground ground = Ground.ofThree();
        ground.plan(new Trouble(call, Moment.AFTER, Crash::new));
        while (ground.runOnce()) {
            if (ground.calls().count() >= CALLS) {
                break;
            }
        }
        return ground.nodes.accepted().size();
    }

    private static void everyCallEndsTheSame(Moment moment, Supplier<? extends RuntimeException> what) {
        callsEndTheSame(IntStream.range(0, CALLS).boxed().toList(), moment, what);
    }

    private static void callsEndTheSame(List<Integer> calls, Moment moment, Supplier<? extends RuntimeException> what) {
        calls.parallelStream().forEach(call -> {
            Ground ground = Ground.ofThree();
            ground.plan(new Trouble(call, moment, what));
            assertThat(Ending.of(ground.runUntilIdle()))
                    .as("trouble %s call %d", moment, call)
                    .isEqualTo(UNDISTURBED);
        });
    }

    /** The final state of a cluster, without the values that differ from run to run. */
    private record Ending(
            List<String> objects,
            List<String> claims,
            Map<String, BootstrapDocument> documents,
            List<String> conditions,
            String nodes) {
        static Ending of(Ground ground) {
            return new Ending(
                    Observer.OWNED.stream()
                            .flatMap(type -> ground.api.all(type).map(Ending::text))
                            .toList(),
                    ground.api
                            .all(PersistentVolumeClaim.class)
                            .map(claim -> String.valueOf(claim.getMetadata().getAnnotations()))
                            .toList(),
                    ground.nodes.accepted(),
                    ground.status().conditions().stream()
                            .map(CrashPointsTest::brief)
                            .toList(),
                    String.valueOf(ground.status().nodes()));
        }

        private static String text(HasMetadata object) {
            object.getMetadata().setUid(null);
            object.getMetadata().setGeneration(null);
            if (object instanceof Secret secret) {
                secret.getData().replaceAll((name, content) -> name.equals("policy.yaml") ? content : "random");
            }
            return Serialization.asJson(object);
        }
    }

    private static String brief(Condition condition) {
        return Stream.of(condition.type(), condition.status(), condition.reason(), condition.message())
                .toList()
                .toString();
    }
}
