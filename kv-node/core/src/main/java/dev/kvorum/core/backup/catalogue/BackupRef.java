package dev.kvorum.core.backup.catalogue;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a backup, and so its directory below the store's prefix.
 *
 * @param id like {@code 20270105T090000Z-3f9a}
 */
public record BackupRef(String clusterId, String id) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final Pattern UNSAFE = Pattern.compile("[^\\w-]");
    private static final Pattern ESCAPED = Pattern.compile("=([0-9a-f]{2})");

    /** The id of a backup that begins at this time. The number's low 16 bits tell those of one second apart. */
    public static String idAt(long wallMs, long number) {
        return TIME.format(Instant.ofEpochMilli(wallMs)) + "-" + HexFormat.of().toHexDigits((short) number);
    }

    public static boolean isId(String text) {
        return text.matches("\\d{8}T\\d{6}Z-[0-9a-f]{4,16}");
    }

    /** The id of the cluster whose directory has this name; empty if no cluster's has. */
    public static Optional<String> clusterOf(String directory) {
        String id = ESCAPED.matcher(directory)
                .replaceAll(
                        code -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(code.group(1)))));
        return !id.isEmpty() && escaped(id).equals(directory) ? Optional.of(id) : Optional.empty();
    }

    /** A cluster's id may hold slashes and dots, which must not lead out of its directory. */
    public static String escaped(String name) {
        return UNSAFE.matcher(name)
                .replaceAll(found ->
                        "=" + HexFormat.of().toHexDigits((byte) found.group().charAt(0)));
    }

    public String file(String name) {
        return this + "/" + name;
    }

    public String manifest() {
        return file("manifest.json");
    }

    @Override
    public String toString() {
        return escaped(clusterId) + "/" + escaped(id);
    }
}
