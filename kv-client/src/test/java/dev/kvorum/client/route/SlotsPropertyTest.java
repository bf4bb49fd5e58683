package dev.kvorum.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SlotsPropertyTest {

    @Test
    void theClientComputesTheSameSlotsAsTheNodes() {
        for (int seed = 0; seed < 5_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] key = new byte[random.nextInt(1, 12)];
            for (int i = 0; i < key.length; i++) {
                key[i] = (byte) (random.nextBoolean() ? random.nextInt(256) : "{}".charAt(random.nextInt(2)));
            }
            assertThat(Slots.of(key)).as("seed %d", seed).isEqualTo(dev.kvorum.core.ring.Slots.slotOf(key));
        }
    }
}
