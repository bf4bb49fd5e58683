package dev.kvorum.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LaneMemoryTest {

    private final Budget budget = Budget.of(16 << 20, 16 << 20);
    private final LaneMemory one = new LaneMemory(budget, _ -> 0, _ -> null);
    private final LaneMemory other = new LaneMemory(budget, _ -> 0, _ -> null);

    @Test
    void lanesShareOneSumWhoseLastQuarterIsForSmallRequests() {
        assertThat(one.grow(0, 3 << 20)).isTrue();
        assertThat(other.grow(60_000, 70_000)).isFalse();
        assertThat(other.grow(0, 60_000)).isTrue();
        one.release(3 << 20);
        assertThat(other.grow(60_000, 70_000)).isTrue();
        assertThat(budget.work().usedBytes()).isEqualTo(70_000);
    }

    @Test
    void oneParticipantAtATimeHasAnOverdraftOfItsOwn() {
        assertThat(one.takeOverdraft()).isTrue();
        assertThat(one.takeParticipantOverdraft()).isTrue();
        assertThat(other.takeParticipantOverdraft()).isFalse();
        one.releaseParticipantOverdraft();
        assertThat(other.takeParticipantOverdraft()).isTrue();
        assertThat(other.takeOverdraft()).isFalse();
    }

    @Test
    void theParticipantsOverdraftGoesToTheMostUrgentParticipantWhateverElseWaits() {
        one.announce(500);
        one.announceParticipant(2_000);
        other.announceParticipant(1_000);
        assertThat(one.takeParticipantOverdraft()).isFalse();
        assertThat(other.takeParticipantOverdraft()).isTrue();
    }

    @Test
    void theOverdraftGoesToTheMostUrgentLaneAndNotToTheOneThatHadIt() {
        assertThat(one.takeOverdraft()).isTrue();
        one.announce(2_000);
        other.announce(1_000);
        assertThat(other.takeOverdraft()).isFalse();
        one.releaseOverdraft();
        assertThat(one.takeOverdraft()).isFalse();
        assertThat(other.takeOverdraft()).isTrue();
    }
}
