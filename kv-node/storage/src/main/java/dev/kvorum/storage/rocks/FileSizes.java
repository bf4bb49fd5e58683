package dev.kvorum.storage.rocks;

/**
 * How large RocksDB's memtables and files are, and with them its compactions. Until a compaction is done, it needs as
 * much additional disk space as all that it reads. While the disk has plenty of space, the sizes are those with which
 * RocksDB is fastest. On a disk that is getting full, compactions have only the reserve. Then the largest compaction
 * must fit into half of the reserve, beside the memtables.
 *
 * @param flushBytes in the memtables of the column family {@code data} that are flushed into one file of level 0
 * @param fileBytes of a file in the other levels; a compaction reads about ten of them
 * @param levelBytes in level 1, all of which a compaction of level 0 reads
 * @param levelZeroFiles the number of files at which writes are slowed down, so that compactions keep up
 * @param logBytes in all write-ahead logs; beyond it memtables are flushed so that the oldest log can be deleted
 */
public record FileSizes(long flushBytes, long fileBytes, long levelBytes, int levelZeroFiles, long logBytes) {

    private static final long MIB = 1 << 20;

    /**
     * The sizes with which RocksDB is fastest in 64 MiB of memtables. Their compactions fit into 2 GiB, the reserve of
     * a disk of 40 GiB.
     */
    public static final FileSizes LARGEST = new FileSizes(16 * MIB, 64 * MIB, 256 * MIB, 20, 128 * MIB);

    /** Two memtables of each of the other column families. */
    private static final long OTHER_MEMTABLES_BYTES = 32 * MIB;

    /** More would not fit twice into the logs, which must stay short, because every start replays them. */
    private static final long MAX_FLUSH_BYTES = 64 * MIB;

    private static final int LEAST_LEVEL_ZERO_FILES = 5;
    private static final int FILES_PER_PIECE = 12;

    /**
     * {@link #LARGEST}, with flushes as large as this memory allows while the next memtables fill. Level 0 then has
     * fewer files for a look-up to ask, and its compactions rewrite level 1 less often.
     */
    static FileSizes flushing(long memtableBytes) {
        long flushBytes = Math.clamp((memtableBytes - OTHER_MEMTABLES_BYTES) / 2, LARGEST.flushBytes, MAX_FLUSH_BYTES);
        int files = Math.clamp(
                LARGEST.levelZeroFiles * LARGEST.flushBytes / flushBytes,
                LARGEST.levelZeroFiles / 2,
                LARGEST.levelZeroFiles);
        return new FileSizes(flushBytes, LARGEST.fileBytes, LARGEST.levelBytes, files, LARGEST.logBytes);
    }

    /**
     * Chooses between these sizes and smaller ones, for a disk with this much free space.
     *
     * @param reserveBytes the size of the reserve
     * @param present the sizes in use. Larger ones replace them only when the disk has clearly more space than they
     *     need, because RocksDB writes each change of its options to the disk
     */
    FileSizes orSmaller(long reserveBytes, long freeBytes, FileSizes present) {
        long besidesReserve = freeBytes - reserveBytes;
        if (besidesReserve < compactionBytes()) {
            return within(reserveBytes);
        }
        return besidesReserve < 2 * compactionBytes() ? present : this;
    }

    /**
     * The free disk space that a compaction of RocksDB's level 0 needs, normally the largest kind. It reads all of
     * levels 0 and 1, and writes as many bytes before it deletes its input.
     */
    private long compactionBytes() {
        return levelZeroFiles * flushBytes + levelBytes;
    }

    /** The most that a compaction below level 0 should read. A manual compaction goes on in pieces of this size. */
    long pieceBytes() {
        return FILES_PER_PIECE * fileBytes;
    }

    /**
     * The largest memtable and file sizes with which RocksDB can still flush and compact on a nearly full disk.
     *
     * @param reserveBytes the size of the reserve; flushes and compactions must fit into it
     */
    static FileSizes within(long reserveBytes) {
        long flushBytes = share(reserveBytes, 32, LARGEST.flushBytes);
        long levelZeroFiles = share(reserveBytes, 6, Long.MAX_VALUE) / flushBytes;
        return new FileSizes(
                flushBytes,
                share(reserveBytes, 32, LARGEST.fileBytes),
                share(reserveBytes, 8, LARGEST.levelBytes),
                Math.clamp(levelZeroFiles, LEAST_LEVEL_ZERO_FILES, LARGEST.levelZeroFiles),
                share(reserveBytes, 2, LARGEST.logBytes));
    }

    private static long share(long reserveBytes, int part, long most) {
        return Math.clamp(reserveBytes / part, MIB, most);
    }
}
