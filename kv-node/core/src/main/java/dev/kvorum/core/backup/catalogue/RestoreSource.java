package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Bootstrap;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a restore or rehearsal reads.
 *
 * @param point up to which the change log is replayed on top of the backup; null for the backup alone
 */
public record RestoreSource(BackupRef backup, @Nullable PointRef point) {

    private static final Pattern WITH_POINT = Pattern.compile("(.+)_(\\d{1,18})_(\\d{1,15})");

    public static RestoreSource of(Bootstrap.Origin origin) {
        String cluster = origin.lineage().getLast();
        Matcher parts = WITH_POINT.matcher(origin.backup());
        return parts.matches()
                ? new RestoreSource(
                        new BackupRef(cluster, parts.group(1)),
                        new PointRef(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))
                : new RestoreSource(new BackupRef(cluster, origin.backup()), null);
    }

    /**
     * What an origin has as its {@code backup}. The point is a part of that name, because an older operator drops the
     * fields that it does not know, and the nodes would then load the backup without its log.
     */
    public String name() {
        return point == null ? backup.id() : backup.id() + "_" + point.sequence() + "_" + point.timeMs();
    }

    @Override
    public String toString() {
        return point == null ? backup.toString() : backup + " up to " + Instant.ofEpochMilli(point.timeMs());
    }
}
