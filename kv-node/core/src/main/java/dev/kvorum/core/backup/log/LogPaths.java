package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.BackupRef;
import java.util.Locale;

/**
 * Where a cluster's change log lies below the store's prefix. A group has a thousand manifests, which one request can
 * list, and each name in it begins with a sequence number.
 */
public record LogPaths(String clusterId) {

    public static final int GROUP_SIZE = 1_000;

    /** The directory that has the groups. */
    public String root() {
        return new BackupRef(clusterId, "log").file("");
    }

    public String pointsOf(long group) {
        return root() + String.format(Locale.ROOT, "%09d/points/", group);
    }

    public String filesOf(long group) {
        return root() + String.format(Locale.ROOT, "%09d/files/", group);
    }

    public String manifest(PointName name) {
        return pointsOf(name.sequence() / GROUP_SIZE) + name;
    }

    public String file(long sequence, long attempt) {
        return filesOf(sequence / GROUP_SIZE) + String.format(Locale.ROOT, "%012d_%016x.sst", sequence, attempt);
    }
}
