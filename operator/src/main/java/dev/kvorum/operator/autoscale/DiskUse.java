package dev.kvorum.operator.autoscale;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * How much of its volume a node uses. Some provisioners give a claim a directory without a limit, and the file system
 * is then the host's disk. The claim's size only steers the autoscaler: no write is refused because of it.
 *
 * @param volumeBytes the size of the file system
 * @param reserveBytes the free space below which the node stores no writes
 * @param claimBytes the size of the node's volume claim; 0 if it is unknown
 */
public record DiskUse(long volumeBytes, long freeBytes, long tableBytes, long reserveBytes, long claimBytes) {
    private static final long LEAST_RESERVE_BYTES = 256L << 20;
    private static final int VOLUME_PER_RESERVE = 20;

    /** The most that a node's write-ahead logs take. */
    private static final long LOG_BYTES = 128L << 20;

    /**
     * Reads a node's answer to {@code GET /admin/v1/stats}. Nodes of 0.1.0 report neither tables nor reserve, but an
     * estimate of the live data, which is lower than the tables.
     */
    public static DiskUse of(JsonNode stats, long claimBytes) {
        JsonNode disk = stats.path("disk");
        long volumeBytes = disk.path("volumeBytes").asLong();
        return new DiskUse(
                volumeBytes,
                disk.path("freeBytes").asLong(),
                disk.path("tableBytes").asLong(disk.path("liveDataBytes").asLong()),
                disk.path("reserveBytes").asLong(usualReserveBytes(volumeBytes)),
                claimBytes);
    }

    private static long usualReserveBytes(long volumeBytes) {
        return Math.max(LEAST_RESERVE_BYTES, volumeBytes / VOLUME_PER_RESERVE);
    }

    /** Whether the file system is clearly larger than the claim, so that other nodes of the host may share it. */
    public boolean isHostsDisk() {
        return claimBytes > 0 && volumeBytes / 2 > claimBytes;
    }

    /**
     * How full the volume is, as {@code df} shows it, but 100 once the node refuses writes. On a host's disk, which a
     * larger claim would not empty, only the node's tables count.
     */
    public long usedPercent() {
        if (isHostsDisk()) {
            return tableBytes * 100 / claimBytes;
        }
        return freeBytes < reserveBytes ? 100 : (volumeBytes - freeBytes) * 100 / volumeBytes;
    }

    /** The tables as a fraction of the room that they have. It is 1 if the node is full or has outgrown its claim. */
    public double share() {
        if (volumeBytes <= 0) {
            return 0;
        }
        long tables = Math.max(0, tableBytes);
        long roomBytes = Math.min(volumeBytes - LOG_BYTES, tables + freeBytes) - reserveBytes;
        if (claimBytes > 0) {
            roomBytes = Math.min(roomBytes, claimBytes - LOG_BYTES - usualReserveBytes(claimBytes));
        }
        return tables >= roomBytes ? 1 : (double) tables / roomBytes;
    }

    /** The tables as a fraction of the whole file system. It is 1 if the node is full. */
    public double shareOfVolume() {
        if (volumeBytes <= 0) {
            return 0;
        }
        return freeBytes <= reserveBytes ? 1 : Math.clamp((double) tableBytes / volumeBytes, 0, 1);
    }
}
