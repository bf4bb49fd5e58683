package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Repeatedly kills the operator replica that holds the leader Lease, and checks that another replica takes over and
 * repairs the cluster's Kubernetes objects.
 */
@Needs({Ability.TWO_OPERATORS, Ability.KILL_OPERATOR})
class OperatorChurnE2E {

    private static final int ROUNDS = Integer.getInteger("kvorum.e2e.rounds", 5);
    private static final Duration TAKE_OVER_LIMIT = Duration.ofMinutes(1);
    private static final String KINDS =
            "statefulsets,services,configmaps,secrets,serviceaccounts,poddisruptionbudgets,networkpolicies,pvc,pods";

    private final Ground ground = Grounds.shared();

    /**
     * Repeatedly kills the leading operator and at once changes a port of the cluster's Service by hand. The next
     * leader has to restore the port, without recreating any object or restarting any node.
     */
    @Test
    void leadersEndedAgainAndAgainDoubleAndLoseNothing() {
        leaseSeconds("PT3S", "PT2S", "PT0.5S");
        String objects = objects();
        List<Node> nodes = ground.nodes("demo");
        for (int round = 1; round <= ROUNDS; round++) {
            String leader = Awaitility.await().atMost(TAKE_OVER_LIMIT).until(ground::operator, name -> !name.isEmpty());
            int port = 9000 + round;
            ground.killOperator();
            changePort(port);
            ground.awaitOperatorAfter(leader, TAKE_OVER_LIMIT);
            Awaitility.await().atMost(TAKE_OVER_LIMIT).until(() -> !ports().contains(Integer.toString(port)));
        }
        ground.awaitReady("demo", TAKE_OVER_LIMIT);
        assertThat(objects()).isEqualTo(objects);
        assertThat(ground.nodes("demo")).isEqualTo(nodes);
        System.out.println(ROUNDS + " leaders ended, every object is the one it was");
    }

    /**
     * Sets the timing of the operators' leader election. With the default Lease of 60 s, the test would wait that long
     * for a new leader after each kill.
     */
    private void leaseSeconds(String lasts, String renewed, String retried) {
        ground.configureOperator(
                "KVORUM_OPERATOR_LEASE_DURATION=" + lasts,
                "KVORUM_OPERATOR_LEASE_RENEW_DEADLINE=" + renewed,
                "KVORUM_OPERATOR_LEASE_RETRY_PERIOD=" + retried);
    }

    private void changePort(int port) {
        ground.edit("service/demo-kv", "{'op':'replace','path':'/spec/ports/0/port','value':" + port + "}");
    }

    private String ports() {
        return ground.read("{.spec.ports[*].port}", "service", "demo-kv");
    }

    /** Kind, name and uid of each Kubernetes object that belongs to the test cluster, one per line. */
    private String objects() {
        return ground.read(
                "{range .items[*]}{.kind}/{.metadata.name}:{.metadata.uid}{\"\\n\"}{end}",
                KINDS,
                "-l",
                "app.kubernetes.io/instance=demo");
    }
}
