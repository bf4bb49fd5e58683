package dev.kvorum.server.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.config.RepairConfig;
import org.junit.jupiter.api.Test;

class VolumeWatchTest {
    private final RepairConfig config = new RepairConfig(1_000_000, 5, 0, 1_000, 1_000, 60_000);

    @Test
    void roundIsSpreadOverTheInterval() {
        assertThat(VolumeWatch.restMs(config, 1_000_000, 4_000_000)).isEqualTo(15_000);
    }

    @Test
    void largeVolumeIsReadNoFasterThanRepairMay() {
        assertThat(VolumeWatch.restMs(config, 64_000_000, 1L << 40)).isEqualTo(64_000);
        assertThat(VolumeWatch.restMs(config, 1, 1L << 40)).isPositive();
    }
}
