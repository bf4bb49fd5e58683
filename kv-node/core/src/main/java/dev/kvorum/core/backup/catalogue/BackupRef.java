package dev.kvorum.core.backup.catalogue;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Names a backup, and so its directory below the store's prefix.
 *
 * @param id like {@code 20270105T090000Z-3f9a}
 */
public record BackupRef(String clusterId, String id) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The id of a backup that begins at this time of day. The low 16 bits of the number tell those of a second apart. */
    public static String idAt(long wallMs, long number) {
        return TIME.format(Instant.ofEpochMilli(wallMs)) + "-" + HexFormat.of().toHexDigits((short) number);
    }

    public static boolean isId(String text) {
        return text.matches("\\d{8}T\\d{6}Z-[0-9a-f]{4,16}");
    }

    public String file(String name) {
        return this + "/" + name;
    }

    public String manifest() {
        return file("manifest.json");
    }

    @Override
    public String toString() {
        return clusterId + "/" + id;
    }
}
