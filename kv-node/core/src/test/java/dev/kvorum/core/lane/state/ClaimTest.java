package dev.kvorum.core.lane.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import org.junit.jupiter.api.Test;

class ClaimTest {

    private static final NodeId BACKER = new NodeId(1, 0, 0);

    private final Claim first = new Claim(0, 0, 0, null);

    private Claim afterSplits(int splits) {
        first.add(BACKER, 0);
        Claim latest = first;
        for (int id = 1; id <= splits; id++) {
            latest = new Claim(id, 0, 0, latest);
        }
        return latest;
    }

    @Test
    void aBackerCountsThroughTwoSplitsUntilItWithdraws() {
        Claim latest = afterSplits(2);
        assertThat(first.isBackedBy(BACKER)).isTrue();

        latest.loseFormer(1, BACKER);
        assertThat(first.isBackedBy(BACKER)).isFalse();
    }

    @Test
    void aClaimThatNoWithdrawalReachesHasNoBackers() {
        afterSplits(5);
        assertThat(first.isBackedBy(BACKER)).isFalse();
    }
}
