package dev.kvorum.storage.rocks;

import org.rocksdb.Env;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;

/**
 * Keeps RocksDB's compactions from filling the disk. The last free space is needed to flush memtables and to store Raft
 * votes. A compaction that would use it is postponed, and RocksDB asks again every second.
 *
 * <p>RocksDB only knows a limit for the size of all its tables, and stops the database when they reach it. So the limit
 * is moved along with the free space. Both the limit and the room that a compaction must leave are raised by the huge
 * offset {@link #ABOVE}. This way the tables never reach the limit, and only compactions are held back.
 *
 * <p>This class also says how large compactions may become, so that they are not postponed for ever.
 */
public final class CompactionRoom implements AutoCloseable {

    private static final long ABOVE = 1L << 50;

    /** Of the reserve, this many eighths are kept for memtable flushes and Raft votes. Compactions may use the rest. */
    private static final int PARTS_KEPT = 3;

    private static final int PARTS = 8;

    private final long reserveBytes;
    private final SstFileManager manager;
    private final FileSizes largest;
    private FileSizes sizes;

    /**
     * @param reserveBytes the size of the reserve
     * @param freeBytes the space that is free now
     * @param memtableBytes the memory for all memtables
     */
    public CompactionRoom(long reserveBytes, long freeBytes, long memtableBytes) throws RocksDBException {
        this.reserveBytes = reserveBytes;
        this.largest = FileSizes.flushing(memtableBytes);
        this.sizes = largest;
        this.manager = new SstFileManager(Env.getDefault());
        keepReserve();
        follow(freeBytes);
    }

    /**
     * Lets compactions use nearly all free space, until {@link #keepReserve}. RocksDB expects one to write as much as
     * it reads, so the values that it will drop count as free.
     */
    public void lendReserve(long deletedBytes) {
        manager.setCompactionBufferSize(ABOVE + reserveBytes / PARTS / 2 - deletedBytes);
    }

    public void keepReserve() {
        manager.setCompactionBufferSize(ABOVE + reserveBytes / PARTS * PARTS_KEPT);
    }

    SstFileManager manager() {
        return manager;
    }

    /**
     * Adapts two limits to the disk space that is free now: how much space compactions may take, and how large
     * RocksDB's memtables and files may be.
     */
    void follow(long freeBytes) {
        sizes = largest.orSmaller(reserveBytes, freeBytes, sizes);
        manager.setMaxAllowedSpaceUsage(manager.getTotalSize() + ABOVE + freeBytes);
    }

    /**
     * How large RocksDB's memtables, files and compactions may be, given the free disk space that was last passed to
     * {@link #follow}.
     */
    public FileSizes sizes() {
        return sizes;
    }

    @Override
    public void close() {
        manager.close();
    }
}
