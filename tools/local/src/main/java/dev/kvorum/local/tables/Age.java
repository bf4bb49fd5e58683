package dev.kvorum.local.tables;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** The age of an object as kubectl writes it: {@code 95s}, {@code 3m5s}, {@code 2d4h}. */
final class Age {

    private Age() {}

    static String since(String time, Instant now) {
        if (time.isEmpty()) {
            return "<unknown>";
        }
        try {
            return of(Duration.between(Instant.parse(time), now));
        } catch (DateTimeParseException e) {
            return "<invalid>";
        }
    }

    static String of(Duration age) {
        long seconds = Math.max(0, age.toSeconds());
        long minutes = seconds / 60;
        long hours = minutes / 60;
        long days = hours / 24;
        if (seconds < 120) {
            return seconds + "s";
        } else if (minutes < 10) {
            return joined(minutes, "m", seconds % 60, "s");
        } else if (minutes < 180) {
            return minutes + "m";
        } else if (hours < 8) {
            return joined(hours, "h", minutes % 60, "m");
        } else if (hours < 48) {
            return hours + "h";
        } else if (days < 8) {
            return joined(days, "d", hours % 24, "h");
        } else if (days < 365 * 2) {
            return days + "d";
        }
        return joined(days / 365, "y", days % 365, "d");
    }

    private static String joined(long large, String unit, long small, String smallUnit) {
        return small == 0 ? large + unit : large + unit + small + smallUnit;
    }
}
