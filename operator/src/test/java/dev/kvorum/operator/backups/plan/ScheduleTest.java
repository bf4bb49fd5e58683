package dev.kvorum.operator.backups.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {

    private static final Instant THURSDAY = Instant.parse("2026-01-01T00:00:30Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *          | 2026-01-01T00:01:00Z
            */15 2-6,22 * * *  | 2026-01-01T02:00:00Z
            0 4 * * 0          | 2026-01-04T04:00:00Z
            0 4 * * 7          | 2026-01-04T04:00:00Z
            0 0 * * 0-6        | 2026-01-02T00:00:00Z
            0 0 * feb MON-FRI  | 2026-02-02T00:00:00Z
            0 */24 * * *       | 2026-01-02T00:00:00Z
            */60 * * * *       | 2026-01-01T01:00:00Z
            5/90 * * * *       | 2026-01-01T00:05:00Z
            0 0 * * SUN-THU    | 2026-01-04T00:00:00Z
            0 0 * * sat-sun    | 2026-01-03T00:00:00Z
            0 0 * * sun-sun    | 2026-01-04T00:00:00Z
            0 0 * * */8        | 2026-01-04T00:00:00Z
            0 0 */32 */13 *    | 2027-01-01T00:00:00Z
            0 3-9/24,12 * * *  | 2026-01-01T03:00:00Z
            0 0 15 * 1         | 2026-01-05T00:00:00Z
            0  0 29 2 *        | 2028-02-29T00:00:00Z
            """)
    void nextTimeIsThatOfCron(String text, Instant next) {
        assertThat(Schedule.read(text, THURSDAY).orElseThrow().after(THURSDAY)).isEqualTo(next);
    }
}
