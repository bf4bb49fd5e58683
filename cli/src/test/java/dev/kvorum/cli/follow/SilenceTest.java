package dev.kvorum.cli.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SilenceTest {

    private final Silence silence = new Silence(at(0));

    @Test
    void aBusyRedisMustBeSilentForTenSecondsAfterTheCutOver() {
        silence.onAnnouncement(at(1));
        silence.begin(at(30));
        assertThat(silence.isLongEnough(at(39))).isFalse();

        silence.onAnnouncement(at(39));
        assertThat(silence.isLongEnough(at(40))).as("that was an expiry").isTrue();
    }

    @Test
    void aSlowWriterLengthensTheSilenceUpToAMinuteAndForTenMinutes() {
        silence.onAnnouncement(at(12));
        silence.onAnnouncement(at(13));
        assertThat(silence.needed(at(13))).hasSeconds(24);

        silence.begin(at(14));
        silence.onWrite(at(100));
        assertThat(silence.needed(at(100))).hasSeconds(60);
        assertThat(silence.needed(at(700))).hasSeconds(10);

        silence.fix(Duration.ofMinutes(5));
        assertThat(silence.needed(at(100))).hasSeconds(300);
    }

    private static long at(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
