package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a write acknowledged on one event loop is visible on all others. Each command uses a new connection, and a
 * node assigns connections round-robin, so the commands arrive on different loops.
 */
class LoopsIT extends OnRealNodes {

    private static final int ROUNDS = 8;
    private static final int KEYS = 10;

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 9})
    void whatWasAcknowledgedAtOneLoopIsThereAtAllOthers(int loops) throws Exception {
        judge(Map.of("KVORUM_LOOPS", Integer.toString(loops)));
    }

    @Test
    void nodesWithDifferentNumbersOfLoopsServeTheSameKeys() throws Exception {
        judge(Map.of());
    }

    private void judge(Map<String, String> variables) throws Exception {
        start(variables);
        nodes.foundAll();
        nodes.awaitFirstHomes();
        SplittableRandom luck = new SplittableRandom(1);
        for (int round = 1; round <= ROUNDS; round++) {
            for (int key = 0; key < KEYS; key++) {
                judge(nodes.host(luck.nextInt(3)), nodes.host(luck.nextInt(3)), key, round);
            }
        }
    }

    private static void judge(String one, String other, int key, int round) {
        assertThat(Redis.call(one, "SET", "key-" + key, "v" + round)).isEqualTo("+OK\r\n");
        assertThat(Redis.call(other, "GET", "key-" + key)).isEqualTo("$2\r\nv" + round + "\r\n");
        assertThat(Redis.call(other, "INCR", "count-" + key)).isEqualTo(":" + round + "\r\n");
    }
}
