package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.state.Links;
import dev.kvorum.sim.engine.Costs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the traffic of an idle cluster from rising. The number of messages limits that of packets. */
class IdleSimTest {

    /** A round of probes, and two of the simulator's longest ticks. */
    private static final int NOTICED_MS = Links.SILENT_MS + 100 + 2 * 40;

    @ParameterizedTest
    @CsvSource({
        "3, 1, LANES, 126, 6300",
        "3, 8, LANES, 126, 6300",
        "3, 1, MEMBERSHIP, 70, 2300",
        "3, 1, AUTHORITY, 28, 2300",
        "9, 4, LANES, 1300, 65000"
    })
    void itSendsLittleInASecond(int nodes, int maxLoops, Costs.Part part, int maxMessages, int maxBytes) {
        IdleCluster.Traffic traffic = new IdleCluster(1, nodes, maxLoops).traffic(part);
        assertThat(traffic.messages()).isBetween(1L, (long) maxMessages);
        assertThat(traffic.bytes()).isLessThanOrEqualTo(maxBytes);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aNodeThatPausesLosesItsHomesInTime(long seed) {
        var cluster = new IdleCluster(seed, 3, 4);
        cluster.victim.pause();
        assertThat(cluster.msUntilReplaced()).isLessThanOrEqualTo(NOTICED_MS);
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 7, 8, 9, 10})
    void aNodeThatHearsButIsNotHeardLosesItsHomesInTime(long seed) {
        var cluster = new IdleCluster(seed, 3, 4);
        cluster.others().forEach(other -> cluster.world.network().cut(cluster.victim.index(), other.index()));
        assertThat(cluster.msUntilReplaced()).isLessThanOrEqualTo(NOTICED_MS);
    }
}
