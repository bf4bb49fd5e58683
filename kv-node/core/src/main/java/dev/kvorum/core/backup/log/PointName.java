package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a manifest of the change log. It says all that is needed to choose a point, so that listing the names is
 * enough: {@code 000000001234_20270105T090000123Z_20270105T080000Z-3f9a_520_cf_17.json}.
 *
 * @param sequence one more than that of the manifest before, unless this one begins a log
 * @param timeMs the point holds no change that was made after this time of the cluster's clock
 * @param base null if the manifest gives no restorable point, and only adds its files to the next
 * @param deletions how many keys were deleted one by one since the manifest before
 * @param idleUntilMs after a pause or a gap, the time of the last point before it, if that got no manifest because
 *     nothing had changed; otherwise 0, and always below feature level 23
 */
public record PointName(
        long sequence,
        long timeMs,
        @Nullable Baseline base,
        Link link,
        boolean hasFlush,
        long deletions,
        long idleUntilMs) {

    private static final int FLUSH = 1;
    private static final int IDLE = 2;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern FORM =
            Pattern.compile("(\\d{12,18})_(\\d{8}T\\d{9}Z)_(?:none|([\\w-]+?)_(\\d{1,18}))_([bpc])(f?)_(\\d{1,18})"
                    + "(?:_i(\\d{1,18}))?\\.json");

    /** How a manifest follows those before it. Its name has the first letter. */
    public enum Link {
        /** Changes before it are missing, so no earlier base leads to it. */
        BEGINS,
        /** Nothing is missing, but for a while before it there has been no point. */
        PAUSED,
        CONTINUES
    }

    public PointName(long sequence, long timeMs, @Nullable Baseline base, Link link, boolean hasFlush, long deletions) {
        this(sequence, timeMs, base, link, hasFlush, deletions, 0);
    }

    /** Empty unless the text is such a name. */
    public static Optional<PointName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new PointName(
                    Long.parseLong(parts.group(1)),
                    Instant.from(TIME.parse(parts.group(2))).toEpochMilli(),
                    parts.group(3) == null ? null : new Baseline(parts.group(3), Long.parseLong(parts.group(4))),
                    Link.values()["bpc".indexOf(parts.group(5))],
                    !parts.group(6).isEmpty(),
                    Long.parseLong(parts.group(7)),
                    parts.group(8) == null ? 0 : Long.parseLong(parts.group(8))));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    public PointName on(Baseline other) {
        return new PointName(sequence, timeMs, other, link, hasFlush, deletions, idleUntilMs);
    }

    public PointRef ref() {
        return new PointRef(sequence, timeMs);
    }

    static PointName read(WireReader in) {
        long sequence = in.getVar();
        long timeMs = in.getVar();
        Baseline base = Baseline.read(in);
        Link link = in.getEnum(Link.values());
        int flags = in.getByte();
        return new PointName(
                sequence, timeMs, base, link, (flags & FLUSH) != 0, in.getVar(), (flags & IDLE) == 0 ? 0 : in.getVar());
    }

    void write(WireWriter out) {
        Baseline.write(base, out.putVar(sequence).putVar(timeMs));
        out.putEnum(link)
                .putByte((hasFlush ? FLUSH : 0) | (idleUntilMs == 0 ? 0 : IDLE))
                .putVar(deletions);
        if (idleUntilMs != 0) {
            out.putVar(idleUntilMs);
        }
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%012d_%s_%s_%c%s_%d%s.json",
                sequence,
                TIME.format(Instant.ofEpochMilli(timeMs)),
                base == null ? "none" : base.backup() + "_" + base.from(),
                Character.toLowerCase(link.name().charAt(0)),
                hasFlush ? "f" : "",
                deletions,
                idleUntilMs == 0 ? "" : "_i" + idleUntilMs);
    }
}
