package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kvorum.testkit.Shell;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs redis-cli and redis-benchmark against the node's Redis API. The tests are skipped where these are not installed.
 */
class RedisToolsIT extends RespTalk {

    @Test
    void theCommandLineToolWorksInBothVersionsOfTheProtocol() {
        assertThat(run("redis-cli", "set", "k", "a b")).isEqualTo("OK\n");
        assertThat(run("redis-cli", "-c", "get", "k")).isEqualTo("a b\n");
        assertThat(run("redis-cli", "-3", "get", "k")).isEqualTo("a b\n");
        assertThat(run("redis-cli", "mget", "k", "nope")).isEqualTo("a b\n\n");
        fixture.node.keys().become(List.of("k", "other"));
        assertThat(run("redis-cli", "--scan", "--pattern", "[a-k]")).isEqualTo("k\n");
        assertThat(run("redis-cli", "dbsize")).isEqualTo("2\n");
        assertThat(run("redis-cli", "--bigkeys"))
                .contains("Biggest string found")
                .contains("k")
                .contains("3 bytes");
        assertThat(run("redis-cli", "cluster", "slots")).contains("127.0.0.3").hasLineCount(16 * 6);
    }

    @Test
    void theBenchmarkRunsCleanWithAndWithoutPipelines() {
        String[] pipelined = "-t set,get,mset -n 20000 -P 16 -d 100 -r 1000 -q".split(" ", -1);
        assertThat(run("redis-benchmark", pipelined))
                .contains("SET: ")
                .contains("GET: ")
                .contains("MSET (10 keys): ")
                .doesNotContainIgnoringCase("error")
                .doesNotContainIgnoringCase("warning");
        assertThat(run("redis-benchmark", "-t", "incr", "-n", "5000", "-P", "4", "-q"))
                .contains("INCR: ")
                .doesNotContainIgnoringCase("error");
        assertThat(run("redis-cli", "get", "counter:__rand_int__")).isEqualTo("5000\n");
        assertThat(run("redis-benchmark", "-t", "ping,set", "-n", "2000", "-q")).contains("PING_INLINE: ");
    }

    private String run(String tool, String... arguments) {
        assumeThat(Shell.has(tool)).as(tool + " is installed").isTrue();
        return Shell.of(tool, "-p", Integer.toString(port))
                .arguments(arguments)
                .runWithin(Duration.ofMinutes(5))
                .both();
    }
}
