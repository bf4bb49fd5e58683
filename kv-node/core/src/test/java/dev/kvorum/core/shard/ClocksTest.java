package dev.kvorum.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import org.junit.jupiter.api.Test;

class ClocksTest {

    private final Clocks clocks = new Clocks();

    ClocksTest() {
        clocks.own(1_000, 500_000);
    }

    @Test
    void clusterGoesByTheClockThatIsFurthestAhead() {
        clocks.told(id(1), 1_000, 499_000);
        assertThat(clocks.clusterMs(1_100)).isEqualTo(500_100);
        clocks.told(id(2), 1_000, 503_000);
        assertThat(clocks.clusterMs(1_100)).isEqualTo(503_100);
        assertThat(clocks.ownMs(1_100)).isEqualTo(500_100);
    }

    @Test
    void clockThatWasSetRightIsFollowedBack() {
        clocks.told(id(1), 1_000, 503_000);
        clocks.told(id(1), 2_000, 501_000);
        assertThat(clocks.clusterMs(2_000)).isEqualTo(501_000);
        clocks.told(id(1), 2_000, 504_000);
        clocks.own(3_000, 505_000);
        assertThat(clocks.clusterMs(3_000)).isEqualTo(505_000);
    }

    @Test
    void clockThatIsBrokenIsNotFollowed() {
        clocks.told(id(1), 1_000, 500_001 + Clocks.MOST_AHEAD_MS);
        assertThat(clocks.clusterMs(1_000)).isEqualTo(500_000);
    }

    private static NodeId id(int number) {
        return new NodeId(number, 0, number);
    }
}
