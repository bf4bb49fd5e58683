package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.StandInGround;
import dev.kvorum.testkit.Shell;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Tests {@code ./kvorum up} and the commands for the local cluster that it starts. */
@Needs(Ability.LAUNCHER)
@Order(Grounds.FIRST)
class UpE2E {

    private final StandInGround ground = Grounds.standIn();

    @Test
    void upPrintsTheEndpointsAndThreeCommandsToTry() {
        assertThat(ground.upOutput()).contains("curl", "redis-cli", "kubectl", StandInGround.FIRST_NODE);
        System.out.println("up took " + ground.upTook().toMillis() + " ms with what had to be built");
    }

    @Test
    void aSecondUpChangesNothing() {
        List<Node> before = ground.nodes("demo");

        ground.launcher("up").mustSucceed();

        assertThat(ground.nodes("demo")).isEqualTo(before).hasSize(3);
    }

    @Test
    void theThreeCommandsThatUpPrintsWork() {
        String script = ground.upOutput()
                .lines()
                .map(String::strip)
                .filter(line ->
                        line.startsWith("curl ") || line.startsWith("redis-cli ") || line.contains("kubectl get"))
                .reduce("set -e", (all, line) -> all + "\n" + line);

        Shell.Result tried = Shell.run("sh", "-c", "cd '" + ground.home() + "'; " + script);

        assertThat(tried.code()).as(script + "\n" + tried.both()).isZero();
    }

    @Test
    void httpTransactionsScriptsAndTheLauncherShareTheirKeysWithoutAPassword() {
        String script = """
                curl -sX PUT --data-binary ada http://127.1.1.1:8080/v1/buckets/default/keys/user:1
                printf 'MULTI\\nSET a 1\\nSET b 2\\nEXEC\\n' | redis-cli -h 127.1.2.1 -p 6380 >/dev/null
                redis-cli -h 127.1.3.1 -p 6380 EVAL "return redis.call('MGET', 'user:1', 'a', 'b')" 0
                """;

        assertThat(Shell.run("sh", "-ec", script).outOrFail().lines()).endsWith("ada", "1", "2");
        assertThat(ground.launcher("get", "b").outOrFail()).contains("2");
    }

    @Test
    void kubectlShowsTheClusterReady() {
        assertThat(ground.run("get", "kvc", "demo")).contains("demo", "3/3");
        assertThat(ground.peek("{.status.conditions[?(@.type=='Ready')].status}", "kvc", "demo"))
                .isEqualTo("True");
    }

    @Test
    void theLauncherPutsGetsAndDeletes() {
        ground.launcher("put", "greeting", "hello there").mustSucceed();
        assertThat(ground.launcher("get", "greeting").outOrFail()).contains("hello there");
        ground.launcher("del", "greeting").mustSucceed();
        assertThat(ground.launcher("get", "greeting").code()).isEqualTo(1);
    }

    @Test
    void theLauncherShowsTheRingAndWhoDecidesIt() {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> ground.launcher("ring").outOrFail().contains(" is the metadata leader"));
        assertThat(ground.launcher("ring").outOrFail())
                .contains("generation ", "demo-zone-a-0  zone-a", "demo-zone-b-0  zone-b", "demo-zone-c-0  zone-c");
        assertThat(ground.launcher("members").outOrFail())
                .contains("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0", "alive");
        String json = ground.launcher("ring", "--output", "json").outOrFail();
        assertThat(Ground.json(json).path("voters")).hasSize(3);
    }

    @Test
    void anUnknownCommandIsAUsageError() {
        assertThat(ground.launcher("upp").code()).isEqualTo(2);
    }
}
