package dev.kvorum.keys.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times as people type them, and as their tools print them. */
class TimesTest {

    private static final Instant NINE = Instant.parse("2027-01-05T09:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-05T09:00:00Z",
                "2027-01-05t09:00z",
                "2027-01-05 09:00 UTC",
                "2027-1-5 9:00 gmt",
                "2027/01/05 09:00:00 (UTC)",
                "2027-01-05 10:00:00+01",
                "2027-01-05 10:00 +0100",
                "2027-01-05T10:00:00+01:00",
                "2027-01-05 10:00 UTC+1",
                "2027-01-05 14:30 GMT+5:30",
                "2027-01-05 04:00 \u221205:00",
                "2027-01-04 11:00 PM -10",
                "2027-01-05 12:00 am -0900",
                "2027-01-05 10:00 Europe/Berlin",
                "2027-01-05 04:00 america/new york",
                "2027-01-05T10:00+01:00[Europe/Berlin]",
                "2027-01-05T09:00Z[Etc/UTC]",
                "2027-01-05 10:00 CET",
                "20270105T090000Z",
                "Tue Jan  5 09:00:00 UTC 2027",
                "Tue Jan  5 04:00:00 AM EST 2027",
                "Tue Jan  5 06:00:00 -03 2027",
                "Tue  5 Jan 09:00:00 GMT 2027",
                "Tue 05 Jan 2027 10:00:00 AM CET",
                "Tue, 05 Jan 2027 10:00:00 +0100",
                "Tue Jan 5 10:00:00 2027 +0100",
                "Tue 2027-01-05 09:00:00 UTC",
                "January 5, 2027 at 9:00\u202FAM UTC",
                "Tue Jan 05 2027 10:00:00 GMT+0100 (Central European Standard Time)",
                "2027-01-05 09:00:00 +0000 UTC",
                "2027-01-05 14:30:00 +0530 IST m=+0.000012345",
                "2027-01-05 06:00:00 -0300 -03",
                "1799139600",
                "@1799139600",
                "1799139600000",
                "1799139600000000000",
                "1.7991396E9",
                "\uFEFF \t2027-01-05\u00A009:00\u00A0UTC\r\n",
                "\u201C2027-01-05 09:00 UTC\u201D"
            })
    void everySpellingOfOneMomentGivesThatMoment(String written) {
        assertThat(Times.parse(written)).isEqualTo(NINE);
        assertThat(Times.parseRelativeTo(Instant.EPOCH, written)).isEqualTo(NINE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01-05T09:00:00.123456789Z      | 123456789
            2027-01-05T09:00:00.1234567891Z     | 123456789
            2027-01-05T10:00:00,5+01:00         | 500000000
            1799139600.25                       | 250000000
            1799139600123                       | 123000000
            """)
    void fractionsAreKept(String written, long nanos) {
        assertThat(Times.parse(written)).isEqualTo(NINE.plusNanos(nanos));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01-05 09:00                     | no time zone; write 2027-01-05T09:00:00Z if it is UTC
            Tue Jan 5 09:00:00 2027              | no time zone
            2027-01-05                           | like "2027-01-05 09:00 UTC"
            09:00 UTC                            | has no date
            05/01/2027 09:00 UTC                 | the day or the month first
            2027-01-05 09:00 IST                 | like "2027-01-05 09:00 Asia/Kolkata"
            Tue Jan 5 09:00:00 CST 2027          | America/Chicago, Asia/Shanghai
            2027-07-05 09:00 CET                 | "2027-07-05 09:00 Europe/Berlin" for the local time
            2027-10-31 02:30 Europe/Berlin       | "2027-10-31 02:30 +02:00" for the first, or "2027-10-31 02:30 +01:00"
            2027-03-28 02:30 Europe/Berlin       | from 02:00 to 03:00
            2027-01-05T09:00+02[Europe/Berlin]   | an offset that Europe/Berlin does not use
            2027-01-05 09:00 Europe/Berlim       | known time zone
            2027-01-05 09:00 +25                 | known time zone
            2027-01-05 09:00 UTC PM              | known time zone
            2027-02-30 09:00 UTC                 | does not exist
            2027-01-05 24:00 UTC                 | does not exist
            2027-01-05 13:00 PM UTC              | 24-hour clock
            Mon, 05 Jan 2027 09:00:00 +0000      | 2027-01-05 is a Tuesday
            5 Okt 2027 09:00 UTC                 | no English month
            20270105                             | not a Unix time
            202701050900                         | not a Unix time
            10 minutes ago                       | is relative
            -10m                                 | is relative
            now                                  | is relative
            ''                                   | is not a time
            """)
    void aTextWithoutOneMeaningIsRefusedWithACorrection(String written, String message) {
        assertThatThrownBy(() -> Times.parse(written))
                .isInstanceOf(Times.Invalid.class)
                .hasMessageStartingWith("\"" + written + "\" ")
                .hasMessageContaining(message);
    }

    @Test
    void anAbbreviationTellsTheTwoHalvesOfADoubledHourApart() {
        assertThat(Times.parse("2027-10-31 02:30 CEST")).isEqualTo("2027-10-31T00:30:00Z");
        assertThat(Times.parse("2027-10-31 02:30 CET")).isEqualTo("2027-10-31T01:30:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            now                          | 0
            -10m                         | 600
            now-1h30m                    | 5400
            10 Minutes ago               | 600
            an hour ago                  | 3600
            1 day, 2 hrs and 5 sec ago   | 93605
            """)
    void aCommandLineMayCountBackFromNow(String written, long seconds) {
        assertThat(Times.parseRelativeTo(NINE, written)).isEqualTo(NINE.minusSeconds(seconds));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-10", "1.5 hours ago", "2 months ago", "long ago", "-10ms"})
    void anUnknownSpanIsRefused(String written) {
        assertThatThrownBy(() -> Times.parseRelativeTo(NINE, written)).hasMessageContaining("10 minutes ago");
    }

    @Test
    void aLongTextIsNotRepeatedWhole() {
        assertThatThrownBy(() -> Times.parse("9".repeat(100_000))).message().hasSizeLessThan(200);
    }

    @Test
    void theFormatAlwaysHasMilliseconds() {
        assertThat(Times.format(NINE)).isEqualTo("2027-01-05T09:00:00.000Z");
        assertThat(Times.format(NINE.plusNanos(123_999_999))).isEqualTo("2027-01-05T09:00:00.123Z");
    }
}
