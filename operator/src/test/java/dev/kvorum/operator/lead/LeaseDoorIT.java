package dev.kvorum.operator.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.fake.FakeSettings;
import dev.kvorum.operator.fake.SmallServer;
import dev.kvorum.operator.fake.SmallServer.Reply;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the requests for the leader election's Lease. The leader has only a few seconds to renew it, so one hanging or
 * refused request must not use up that time.
 */
class LeaseDoorIT {

    private static final OperatorSettings SETTINGS = FakeSettings.of(Duration.ZERO, Duration.ofSeconds(2));
    private static final String LEASE = """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
             "metadata": {"name": "kvorum-operator", "namespace": "kvorum-system"}}
            """;

    @Test
    @Timeout(20)
    void requestWithoutAnAnswerLeavesTimeForAnother() throws IOException {
        var over = new CountDownLatch(1);
        var isFirst = new AtomicBoolean(true);
        try (SmallServer server = SmallServer.answering(request -> {
                    if (isFirst.getAndSet(false)) {
                        awaitUnlessInterrupted(over);
                    }
                    return new Reply(200, LEASE);
                });
                KubernetesClient client = server.client()) {
            var door = new LeaseDoor(client, SETTINGS, "first");

            long begun = System.nanoTime();
            assertThatThrownBy(door::read).isInstanceOf(KubernetesClientException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .isLessThan(SETTINGS.lease().renewDeadline());
            assertThat(door.read()).isNotNull();
            over.countDown();
        }
    }

    /**
     * The Kubernetes client's own retries must be off for the Lease. They back off exponentially, and would still be
     * waiting when the API server is back.
     */
    @Test
    @Timeout(20)
    void refusalIsToldAtOnceAndNotRepeatedByTheClient() throws IOException {
        try (SmallServer server = SmallServer.answering(request -> new Reply(503, "{}"));
                KubernetesClient client = server.client()) {
            var door = new LeaseDoor(client, SETTINGS, "first");

            assertThatThrownBy(door::read).isInstanceOf(KubernetesClientException.class);

            assertThat(server.heard()).hasSize(1);
        }
    }

    private static void awaitUnlessInterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
