package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Switches off all hosts of a closed cluster and its operator, until the certificate of its doors has ended. */
@Needs({Ability.CONTAINERS, Ability.POD_NETWORK, Ability.ZONE_AWAY})
class LongStopE2E {

    private static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");
    private static final Duration LIFE = Duration.ofSeconds(60);

    private final Ground ground = Grounds.shared();
    private final SecuredCluster cluster = new SecuredCluster(ground, "stopped");

    @AfterEach
    void leaveTheGroundAsItWas() {
        cluster.delete();
        ground.configureOperator("KVORUM_OPERATOR_CERTIFICATE_LIFE-");
        ground.awaitReady("demo", Duration.ofMinutes(2));
    }

    @Test
    void aClusterStoppedBeyondItsCertificatesEndComesBackByItself() throws IOException {
        ground.configureOperator("KVORUM_OPERATOR_CERTIFICATE_LIFE=" + LIFE);
        cluster.found();
        cluster.awaitClosed();
        Binding binding = cluster.binding();
        String door = ground.addresses(cluster.name()).getFirst();
        try (RedisTalk user = binding.logIn(door, SecuredCluster.TIMEOUT)) {
            user.call("SET", "before", "kept");
        }
        assertThat(cluster.certificates(binding))
                .hasSize(3)
                .allSatisfy(shown ->
                        assertThat(shown.getNotAfter()).isBefore(Instant.now().plus(LIFE)));

        Instant back = stopForACertificatesLife();

        SecuredCluster.await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> allServe(binding));
        System.out.println("all nodes served " + back.until(Instant.now()).toSeconds() + " s after the hosts started");
        cluster.awaitClosed();
    }

    private Instant stopForACertificatesLife() {
        ZONES.forEach(ground::takeAway);
        Instant ended = Instant.now().plus(LIFE).plusSeconds(1);
        SecuredCluster.await().until(() -> Instant.now().isAfter(ended));
        ZONES.forEach(ground::bringBack);
        return ended;
    }

    /** The client still has the Secret from before the stop, and accepts no certificate that has ended. */
    private void allServe(Binding binding) throws IOException {
        List<String> addresses = ground.addresses(cluster.name());
        assertThat(addresses).hasSize(3);
        for (String address : addresses) {
            try (RedisTalk user = binding.logIn(address, Duration.ofSeconds(3))) {
                assertThat(user.call("GET", "before")).isEqualTo("kept");
                assertThat(user.call("SET", "after", address)).isEqualTo("OK");
            }
        }
    }
}
