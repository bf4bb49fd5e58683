package dev.kvorum.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HoldingTest {

    @Test
    void oneHoldingAtATimeGoesOnWhenOthersHavePassedTheLimit() {
        var allowance = new Allowance(100);
        var first = new Holding(allowance);
        var second = new Holding(allowance);
        allowance.add(150);

        assertThat(first.tryOverdraw(10)).isTrue();
        second.release();
        assertThat(second.tryOverdraw(10)).isFalse();
        first.release();
        assertThat(second.tryOverdraw(10)).isTrue();
        assertThat(allowance.usedBytes()).isEqualTo(160);
    }
}
