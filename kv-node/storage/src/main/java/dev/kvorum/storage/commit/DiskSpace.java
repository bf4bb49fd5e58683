package dev.kvorum.storage.commit;

import dev.kvorum.core.lane.ReplicationInput.Room;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tracks whether the disk still has its reserve of free space. The committer refreshes the figures regularly, also when
 * it is idle. So {@link #full} costs one volatile read, and turns false by itself once space was freed.
 */
public final class DiskSpace {

    private static final long LOOK_AGAIN_NANOS = 100_000_000;
    private static final int PER_MILLE = 1000;

    /**
     * The largest compactions fit into this. A larger reserve follows the node's own data, because a large file system
     * may be a host's disk that others have filled.
     */
    private static final long AMPLE_BYTES = 2L << 30;

    private static final long LAST_BYTES = 1 << 20;

    private final FileStore volume;
    private final long reserveBytes;
    private final int reservePerMille;
    private long lookedAtNanos;
    private volatile long freeBytes;
    private volatile long volumeBytes;
    private volatile long tableBytes;
    private volatile Room room = Room.AMPLE;
    private volatile boolean isStalled;

    /**
     * @param directory any directory on the file system to watch
     * @param reserveBytes the disk counts as full when fewer bytes are free
     * @param reservePerMille it also counts as full when fewer thousandths of its size are free, up to 2 GiB or
     *     as many thousandths of the table files
     */
    public DiskSpace(Path directory, long reserveBytes, int reservePerMille) throws IOException {
        this.volume = Files.getFileStore(directory);
        this.reserveBytes = reserveBytes;
        this.reservePerMille = reservePerMille;
        look();
    }

    /** Whether client writes must be refused, because free disk space is below the reserve. */
    public boolean full() {
        return room() != Room.AMPLE;
    }

    /** Whether less than half a reserve is left before {@link #full}, so that what can be freed should be. */
    public boolean nearlyFull() {
        return full() || freeBytes - reserveBytes() < reserveBytes() / 2;
    }

    public Room room() {
        return isStalled ? Room.NONE : room;
    }

    /** From a write that found no space until {@link #onWritten}, there is no room, whatever the file system says. */
    void onNoSpace() {
        isStalled = true;
    }

    public boolean isStalled() {
        return isStalled;
    }

    void onWritten() {
        isStalled = false;
    }

    /** Whether other files have used up the reserve too. This asks the file system, and may block. */
    public boolean isExhausted() throws IOException {
        return volume.getUsableSpace() < Math.min(LAST_BYTES, reserveBytes);
    }

    /** The free space beyond the reserve; may be negative. This asks the file system, and may block. */
    public long spareBytes() throws IOException {
        return volume.getUsableSpace() - reserveBytes();
    }

    /** Whether the part of the reserve that is kept for a flush is free, as of the last refresh. */
    public boolean hasRoomToFlush() {
        return room != Room.NONE && freeBytes >= LAST_BYTES;
    }

    /** The disk space that this process may still use, as of the last refresh. */
    public long freeBytes() {
        return freeBytes;
    }

    /** The size of the file system, as of the last refresh. */
    public long volumeBytes() {
        return volumeBytes;
    }

    /**
     * Refreshes the free space if the figure is older than 100 ms, and returns whether it did. Only one thread may call
     * this.
     */
    boolean lookAgain(long nowNanos, CommitSink sink) throws IOException {
        boolean isDue = nowNanos - lookedAtNanos >= LOOK_AGAIN_NANOS;
        if (isDue) {
            lookedAtNanos = nowNanos;
            tableBytes = sink.tableBytes();
            look();
        }
        return isDue;
    }

    /** The reserve: the number of free bytes below which the disk counts as full. */
    public long reserveBytes() {
        return reserveBytes(volumeBytes, tableBytes);
    }

    long reserveBytes(long ofVolumeBytes, long ofTableBytes) {
        long mostBytes = Math.max(AMPLE_BYTES, ofTableBytes / PER_MILLE * reservePerMille);
        return Math.max(reserveBytes, Math.min(mostBytes, ofVolumeBytes / PER_MILLE * reservePerMille));
    }

    private void look() throws IOException {
        long free = volume.getUsableSpace();
        long total = volume.getTotalSpace();
        freeBytes = free;
        volumeBytes = total;
        room = room(free, reserveBytes());
    }

    /** A backup needs half of the reserve. The last part is for a flush, for Raft and for the journals. */
    private static Room room(long free, long reserve) {
        if (free < reserve / 16) {
            return Room.NONE;
        }
        if (free < reserve / 8 * 5) {
            return Room.LOW;
        }
        return free < reserve ? Room.RESERVE : Room.AMPLE;
    }
}
