package dev.kvorum.keys.backup;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the time of a restore as people type it, or paste it from {@code date}, a log or a dashboard. It never
 * guesses: a restore to the wrong hour looks like a success, so a text with two meanings is refused, and the message
 * shows how to write each. The result does not depend on the zone or the locale of this process.
 */
public final class Times {

    private static final int MAX_LENGTH = 128;
    private static final String EXAMPLE = "2027-01-05T09:00:00Z or \"2027-01-05 10:00 Europe/Berlin\"";
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final String DATE = "(?<year>\\d{4})[-/](?<month>\\d\\d?)[-/](?<day>\\d\\d?)";
    private static final String FRACTION = "(?:[.,](?<fraction>\\d{1,9})\\d*+)?";
    private static final String CLOCK = "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)" + FRACTION
            + ")?(?![\\d:])(?: ?(?<half>[ap])\\.?m\\b\\.?)?";
    private static final String WEEKDAY = "(?:(?<weekday>(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*),? )?";
    private static final String ZONE = "(?<zone>.*)";

    /** RFC 3339 and its relatives, the basic form of ISO 8601, and the forms with the name of a month. */
    private static final List<Pattern> FORMS = Stream.concat(
                    Stream.of(
                            DATE + "(?:t|_|,? )" + CLOCK + ZONE,
                            "(?<year>\\d{4})(?<month>\\d\\d)(?<day>\\d\\d)t(?<hour>\\d\\d)(?<minute>\\d\\d)"
                                    + "(?:(?<second>\\d\\d)" + FRACTION + ")?" + ZONE),
                    Stream.of("(?<month>[a-z]{3,9}) (?<day>\\d\\d?)", "(?<day>\\d\\d?) (?<month>[a-z]{3,9})")
                            .flatMap(day -> Stream.of(
                                    day + ",? (?<year>\\d{4}),? (?:at )?" + CLOCK + ZONE,
                                    day + " " + CLOCK + " (?<year>\\d{4})" + ZONE,
                                    day + " " + CLOCK + ZONE + " (?<year>\\d{4})")))
            .map(form -> Pattern.compile(WEEKDAY + form))
            .toList();

    /** With an exponent, it has been through a YAML or JSON parser. */
    private static final Pattern NUMBER = Pattern.compile("@?(\\d+(?:[.,]\\d+)?(?:e\\+?\\d\\d?)?)");

    private static final Pattern OFFSET = Pattern.compile("(?:utc|gmt)? ?([-+])(\\d\\d?)(?::?(\\d\\d))?(?: (.+))?");
    private static final Pattern RELATIVE = Pattern.compile("now|(?:now ?)?- ?(.+)|(.+) ago");
    private static final Pattern AMOUNT = Pattern.compile("\\G(\\d{1,6}|an?(?= )) ?([a-z]+),? ?(?:and )?");

    private static final Map<String, Duration> UNITS = Map.of(
            "s|secs?|seconds?", Duration.ofSeconds(1),
            "m|mins?|minutes?", Duration.ofMinutes(1),
            "h|hrs?|hours?", Duration.ofHours(1),
            "d|days?", Duration.ofDays(1),
            "w|weeks?", Duration.ofDays(7));

    /** The abbreviations that have one meaning in the time zone database. */
    private static final Map<String, Abbreviation> ABBREVIATIONS = Stream.of(
                    "wet +00:00 Europe/Lisbon",
                    "west +01:00 Europe/Lisbon",
                    "bst +01:00 Europe/London",
                    "cet +01:00 Europe/Berlin",
                    "cest +02:00 Europe/Berlin",
                    "eet +02:00 Europe/Athens",
                    "eest +03:00 Europe/Athens",
                    "msk +03:00 Europe/Moscow",
                    "sast +02:00 Africa/Johannesburg",
                    "hkt +08:00 Asia/Hong_Kong",
                    "jst +09:00 Asia/Tokyo",
                    "kst +09:00 Asia/Seoul",
                    "awst +08:00 Australia/Perth",
                    "aest +10:00 Australia/Sydney",
                    "aedt +11:00 Australia/Sydney",
                    "nzst +12:00 Pacific/Auckland",
                    "nzdt +13:00 Pacific/Auckland",
                    "est -05:00 America/New_York",
                    "edt -04:00 America/New_York",
                    "mst -07:00 America/Denver",
                    "mdt -06:00 America/Denver",
                    "pdt -07:00 America/Los_Angeles")
            .map(row -> row.split(" ", 3))
            .collect(
                    Collectors.toMap(row -> row[0], row -> new Abbreviation(ZoneOffset.of(row[1]), ZoneId.of(row[2]))));

    private static final Map<String, List<String>> AMBIGUOUS = Map.of(
            "ist", List.of("Asia/Kolkata", "Europe/Dublin", "Asia/Jerusalem"),
            "cst", List.of("America/Chicago", "Asia/Shanghai", "America/Havana"),
            "cdt", List.of("America/Chicago", "America/Havana"),
            "pst", List.of("America/Los_Angeles", "Asia/Manila"));

    private record Abbreviation(ZoneOffset offset, ZoneId region) {}

    /** The message starts with the text in quotes, so a caller can put the name of its field or option before it. */
    public static final class Invalid extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        private Invalid(String message) {
            super(message);
        }
    }

    private final String written;
    private final String text;

    private Times(String written) {
        String plain = written.replaceAll("\\p{Cf}", "")
                .replaceAll("[\\s\\p{Z}\\p{Cc}]+", " ")
                .replaceAll("[\\u2010-\\u2015\\u2212]", "-")
                .strip();
        if (plain.length() > MAX_LENGTH) {
            throw new Invalid("\"" + plain.substring(0, 40) + "...\" is too long for a time; use one like " + EXAMPLE);
        }
        this.written = plain.replaceAll("^[\"'\\u2018\\u201C] ?(.*?) ?[\"'\\u2019\\u201D]$", "$1");
        this.text = this.written.toLowerCase(Locale.ROOT);
    }

    /** For a text that is stored and read again later, so it refuses relative times. Throws {@link Invalid}. */
    public static Instant parse(String written) {
        return new Times(written).absolute();
    }

    /** For a command line: also takes "now", "10 minutes ago" and "-1h30m". Throws {@link Invalid}. */
    public static Instant parseRelativeTo(Instant now, String written) {
        var time = new Times(written);
        return time.ago().map(now::minus).orElseGet(time::absolute);
    }

    /** RFC 3339 in UTC with milliseconds, as the admin API writes the time of a recovery point. */
    public static String format(Instant time) {
        return MILLIS.format(time);
    }

    private Optional<Duration> ago() {
        Matcher relative = RELATIVE.matcher(text);
        if (!relative.matches()) {
            return Optional.empty();
        }
        String span = relative.group(1) != null ? relative.group(1) : relative.group(2);
        Duration sum = Duration.ZERO;
        if (span == null) {
            return Optional.of(sum);
        }
        Matcher amount = AMOUNT.matcher(span);
        for (int end = 0; end < span.length(); end = amount.end()) {
            if (!amount.find()) {
                throw noSpan();
            }
            Duration unit = UNITS.entrySet().stream()
                    .filter(known -> amount.group(2).matches(known.getKey()))
                    .findAny()
                    .orElseThrow(this::noSpan)
                    .getValue();
            sum = sum.plus(unit.multipliedBy(amount.group(1).startsWith("a") ? 1 : Long.parseLong(amount.group(1))));
        }
        return Optional.of(sum);
    }

    private Invalid noSpan() {
        return invalid("is not a time; use whole seconds, minutes, hours, days or weeks, like \"10 minutes ago\" or"
                + " -1h30m, or a time like " + EXAMPLE);
    }

    private Instant absolute() {
        Matcher number = NUMBER.matcher(text);
        if (number.matches()) {
            return unix(new BigDecimal(number.group(1).replace(',', '.')));
        }
        for (Pattern form : FORMS) {
            Matcher fields = form.matcher(text);
            if (fields.matches()) {
                return inZone(local(fields), fields.group("zone"));
            }
        }
        if (RELATIVE.matcher(text).matches()) {
            throw invalid("is relative, and would mean another time whenever it is read; use one like " + EXAMPLE);
        }
        if (text.matches(DATE)) {
            throw invalid("has no time of day; add it and a zone, like \"" + written + " 09:00 UTC\"");
        }
        if (text.matches("\\d\\d?[./-]\\d\\d?[./-]\\d{2,4}\\b.*")) {
            throw invalid("could have the day or the month first; start with the year, like " + EXAMPLE);
        }
        throw invalid((text.matches(CLOCK + ZONE) ? "has no date" : "is not a time") + "; use one like " + EXAMPLE);
    }

    /** The digits tell the unit: from 2001 to 2286, seconds have ten. A date without separators has 8, 12 or 14. */
    private Instant unix(BigDecimal number) {
        int digits = number.precision() - number.scale();
        if (digits < 10 || digits > 19 || digits % 3 != 1) {
            throw invalid("is not a Unix time, which has 10 digits in seconds and 13 in milliseconds; use that, or a"
                    + " time like " + EXAMPLE);
        }
        BigDecimal seconds = number.movePointLeft(digits - 10);
        return Instant.ofEpochSecond(
                seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    private LocalDateTime local(Matcher fields) {
        int hour = number(fields, "hour");
        String half = fields.namedGroups().containsKey("half") ? fields.group("half") : null;
        if (half != null) {
            if (hour < 1 || hour > 12) {
                throw invalid("has AM or PM with the hour " + hour + "; use the 24-hour clock, like " + EXAMPLE);
            }
            hour = hour % 12 + (half.equals("p") ? 12 : 0);
        }
        String fraction = fields.group("fraction");
        int nanos = fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
        LocalDateTime local;
        try {
            local = LocalDateTime.of(
                    LocalDate.of(number(fields, "year"), month(fields.group("month")), number(fields, "day")),
                    LocalTime.of(hour, number(fields, "minute"), number(fields, "second"), nanos));
        } catch (DateTimeException impossible) {
            throw invalid("has a date or a time of day that does not exist; use year, month, day, like " + EXAMPLE);
        }
        String weekday = fields.group("weekday");
        DayOfWeek actual = local.getDayOfWeek();
        if (weekday != null && !lower(actual).startsWith(weekday)) {
            throw invalid("has the wrong weekday: " + local.toLocalDate() + " is a "
                    + actual.name().charAt(0) + lower(actual).substring(1) + "; correct the date or the weekday");
        }
        return local;
    }

    private static int number(Matcher fields, String name) {
        return fields.group(name) == null ? 0 : Integer.parseInt(fields.group(name));
    }

    private int month(String month) {
        return Character.isDigit(month.charAt(0))
                ? Integer.parseInt(month)
                : Arrays.stream(Month.values())
                        .filter(known -> lower(known).startsWith(month))
                        .findAny()
                        .orElseThrow(() -> invalid("has no English month; use a time like " + EXAMPLE))
                        .getValue();
    }

    private Instant inZone(LocalDateTime local, String suffix) {
        // Go appends its monotonic clock, JavaScript the zone's long name, and Java the region in brackets.
        String zone = suffix.replaceAll(" m=[-+][\\d.]+$|(?<=\\d) \\([a-z ]+\\)$", "")
                .replaceAll("[\\[\\](), ]+", " ")
                .strip();
        if (zone.isEmpty()) {
            throw invalid("has no time zone; write " + local.toInstant(ZoneOffset.UTC) + " if it is UTC, or add an"
                    + " offset or a region, like " + spelled(local, "+01:00") + " or "
                    + spelled(local, "Europe/Berlin"));
        }
        Matcher offset = OFFSET.matcher(zone.replaceFirst("^(z|ut|utc|gmt)(?=$| [a-z])", "+00"));
        if (offset.matches()) {
            return atOffset(local, offset);
        }
        Abbreviation known = ABBREVIATIONS.get(zone);
        if (known != null) {
            // People write CET or EST all year, and mean the clock on the wall.
            if (!known.region().getRules().isValidOffset(local, known.offset())) {
                throw invalid("names a zone that " + known.region() + " does not use on that date; write "
                        + spelled(local, known.region()) + " for the local time there, or "
                        + spelled(local, known.offset()));
            }
            return local.toInstant(known.offset());
        }
        List<String> meanings = AMBIGUOUS.get(zone);
        if (meanings != null) {
            throw invalid("has a zone with several meanings (" + String.join(", ", meanings)
                    + "); name the region, like " + spelled(local, meanings.getFirst()));
        }
        return inRegion(local, region(zone).orElseThrow(() -> noZone(local)));
    }

    /** The offset decides. A region after it must agree; an abbreviation, as Go prints one, only repeats it. */
    private Instant atOffset(LocalDateTime local, Matcher fields) {
        int sign = fields.group(1).equals("-") ? -1 : 1;
        int hours = Integer.parseInt(fields.group(2));
        int minutes = fields.group(3) == null ? 0 : Integer.parseInt(fields.group(3));
        if (hours > 14 || minutes > 59) {
            throw noZone(local);
        }
        ZoneOffset offset = ZoneOffset.ofHoursMinutes(sign * hours, sign * minutes);
        String name = fields.group(4);
        if (name != null && !name.matches("(?![ap]m)[a-z]{2,5}|[-+]\\d{2,4}")) {
            ZoneId region = region(name).orElseThrow(() -> noZone(local));
            if (!region.getRules().isValidOffset(local, offset)) {
                throw invalid("has an offset that " + region + " does not use then; write " + spelled(local, region)
                        + " or " + spelled(local, offset));
            }
        }
        return local.toInstant(offset);
    }

    private Instant inRegion(LocalDateTime local, ZoneId region) {
        List<ZoneOffset> offsets = region.getRules().getValidOffsets(local);
        if (offsets.isEmpty()) {
            var change = region.getRules().getTransition(local);
            throw invalid("does not exist, because the clocks went from "
                    + change.getDateTimeBefore().toLocalTime() + " to "
                    + change.getDateTimeAfter().toLocalTime() + " that day; use an offset, like "
                    + spelled(local, change.getOffsetBefore()));
        }
        if (offsets.size() > 1) {
            throw invalid("happened twice, because the clocks went back that day; write "
                    + spelled(local, offsets.getFirst()) + " for the first, or " + spelled(local, offsets.getLast())
                    + " for the second");
        }
        return local.toInstant(offsets.getFirst());
    }

    private static Optional<ZoneId> region(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.contains("/") && id.equalsIgnoreCase(name.replace(' ', '_')))
                .findAny()
                .map(ZoneId::of);
    }

    private Invalid noZone(LocalDateTime local) {
        return invalid("does not end with a known time zone; use UTC, an offset or a region, like "
                + spelled(local, "+01:00") + " or " + spelled(local, "Europe/Berlin"));
    }

    private static String spelled(LocalDateTime local, Object zone) {
        return "\"" + local.toLocalDate() + " " + local.toLocalTime() + " " + zone + "\"";
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private Invalid invalid(String complaint) {
        return new Invalid("\"" + written + "\" " + complaint);
    }
}
