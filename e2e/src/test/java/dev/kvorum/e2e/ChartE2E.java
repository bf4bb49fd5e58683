package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that running KVClusters keep their nodes and data when the operator's Helm release is upgraded, or is
 * uninstalled and installed again.
 */
@Needs(Ability.CHART)
class ChartE2E {

    private static final String NAMESPACE = "kvorum-system";
    private static final String RELEASE = "kvorum-operator";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Ground ground = Grounds.shared();
    private final String chart = ground.home().resolve("charts/kvorum-operator").toString();

    @Test
    void anUpgradeOfTheReleaseRestartsNoNode() {
        List<Node> nodes = ground.nodes("demo");
        String operator = ground.operator();

        ground.upgradeOperator(ground.home(), "--set=polling.atRest=PT2S");

        ground.awaitOperatorAfter(operator, LIMIT);
        ground.run("delete", "service", "demo-kv");
        ground.awaitObject("service/demo-kv", LIMIT);
        ground.awaitReady("demo", LIMIT);
        assertThat(ground.nodes("demo")).isEqualTo(nodes);
    }

    @Test
    void clustersServeOnWhenTheReleaseIsUninstalledAndAreFoundWhenItIsBack() throws IOException {
        List<Node> nodes = ground.nodes("demo");
        nodes.get(0).call("SET", "release", "before");
        ground.helm("uninstall", RELEASE, "-n", NAMESPACE, "--wait").mustSucceed();
        try {
            ground.run("get", "kvclusters,kvusers,kvbackups,kvrestores");
            ground.run("get", "kvc/demo", "service/demo-kv");
            assertThat(ground.nodes("demo")).isEqualTo(nodes);
            assertThat(nodes.get(1).call("GET", "release")).isEqualTo("before");
            nodes.get(1).call("SET", "release", "meanwhile");
            ground.run("delete", "service", "demo-kv");
        } finally {
            ground.helm("install", RELEASE, chart, "-n", NAMESPACE, "--wait").mustSucceed();
        }
        ground.awaitObject("service/demo-kv", LIMIT);
        ground.awaitReady("demo", LIMIT);
        assertThat(ground.nodes("demo")).isEqualTo(nodes);
        assertThat(nodes.get(2).call("GET", "release")).isEqualTo("meanwhile");
    }
}
