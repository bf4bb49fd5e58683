package dev.kvorum.storage.rocks;

import dev.kvorum.storage.commit.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBufferManager;

/**
 * The options with which RocksDB is opened. The sizes of the block cache and of all memtables grow with the node,
 * and come from {@link StorageConfig.Memory}.
 */
public final class RocksOptions implements AutoCloseable {

    private static final long SMALL_MEMTABLE_BYTES = 4L << 20;
    private static final long SYNC_EVERY_BYTES = 1L << 20;
    private static final long DIARY_BYTES = 1L << 20;
    private static final int DIARIES = 4;
    private static final int BLOCK_BYTES = 4 << 10;
    private static final int BLOOM_BITS_PER_KEY = 10;
    private static final double MEMTABLE_BLOOM_SHARE = 0.01;
    private static final int BACKGROUND_JOBS = 2;

    /** Twice the default, because RocksDB also counts the attempt that {@link RocksSink} makes without waiting. */
    private static final long SLOWED_BYTES_PER_SECOND = 32L << 20;

    /** On blocks of 4 KiB the default level 3 takes longer and gives files of nearly the same size. */
    private static final int ZSTD_LEVEL = 1;

    /**
     * Objects go into small memtables, of which this many are flushed into one file. A memtable is a skip list, and an
     * insert into a small one misses the processor's cache less often.
     */
    private static final int MEMTABLES_PER_FLUSH = 8;

    /** RocksDB's default for the number of files in level 0 at which their compaction begins. */
    private static final int USUAL_COMPACTION_TRIGGER = 4;

    private final NativeHandles handles = new NativeHandles();
    private final StorageConfig.Memory memory;
    private final Cache blockCache;
    private final BloomFilter bloom;
    private final FileSizes sizes;
    private final DBOptions database;

    public RocksOptions(StorageConfig.Memory memory, LogReplay replay, FileSizes sizes) {
        this.memory = memory;
        this.sizes = sizes;
        NativeLibrary.load();
        blockCache = handles.own(new HyperClockCache(memory.blockCacheBytes(), 0, -1, false));
        bloom = handles.own(new BloomFilter(BLOOM_BITS_PER_KEY));
        // Memtables are charged to a cache of their own. In the block cache they would evict the blocks that reads
        // need.
        Cache memtableAccount = handles.own(new LRUCache(memory.memtableBytes()));
        WriteBufferManager memtables = handles.own(new WriteBufferManager(memory.memtableBytes(), memtableAccount));
        database = handles.own(reading(replay))
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setParanoidChecks(true)
                .setMaxTotalWalSize(sizes.logBytes())
                .setWriteBufferManager(memtables)
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setDelayedWriteRate(SLOWED_BYTES_PER_SECOND)
                .setBytesPerSync(SYNC_EVERY_BYTES)
                .setMaxLogFileSize(DIARY_BYTES)
                .setKeepLogFileNum(DIARIES)
                .setInfoLogLevel(InfoLogLevel.INFO_LEVEL);
    }

    /** Sets {@code track_and_verify_wals} through a property, because RocksDB's Java API has no setter for it. */
    private static DBOptions reading(LogReplay replay) {
        Properties properties = new Properties();
        properties.setProperty("track_and_verify_wals", String.valueOf(replay == LogReplay.VERIFIED));
        DBOptions options = DBOptions.getDBOptionsFromProps(properties);
        if (options == null) {
            throw new IllegalStateException("this RocksDB does not know track_and_verify_wals");
        }
        return options;
    }

    DBOptions creating() {
        return database.setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
    }

    DBOptions database() {
        return database;
    }

    /** Lets a compaction begin only if {@code room} says that the disk has space for its output. */
    public void limitBy(CompactionRoom room) {
        database.setSstFileManager(handles.own(room).manager());
    }

    /** All column families, in the order of {@link Family}. */
    List<ColumnFamilyDescriptor> families() {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        for (Family family : Family.values()) {
            families.add(new ColumnFamilyDescriptor(family.nameBytes(), family == Family.DATA ? objects() : common()));
        }
        return families;
    }

    private ColumnFamilyOptions objects() {
        return common().setWriteBufferSize(memtableBytes(Family.DATA, sizes))
                .setMinWriteBufferNumberToMerge(MEMTABLES_PER_FLUSH)
                .setMaxWriteBufferNumber(mostMemtables())
                .setLevel0FileNumCompactionTrigger(compactionTrigger(Family.DATA, sizes));
    }

    /**
     * Writes wait when this many memtables of objects are unflushed. Only this bounds their memory: the write buffer
     * manager merely begins flushes.
     */
    private int mostMemtables() {
        boolean isTight = memory.memtableBytes() < StorageConfig.Memory.DEFAULT.memtableBytes();
        return MEMTABLES_PER_FLUSH + (isTight ? MEMTABLES_PER_FLUSH / 2 : MEMTABLES_PER_FLUSH);
    }

    private static long memtableBytes(Family family, FileSizes sizes) {
        return family == Family.DATA ? sizes.flushBytes() / MEMTABLES_PER_FLUSH : SMALL_MEMTABLE_BYTES;
    }

    /**
     * The number of files in level 0 at which their compaction begins. Each such compaction rewrites the whole next
     * level, so the large column family of clients' data gets a higher trigger than the others. The compaction must
     * still begin well before writes are slowed down.
     */
    private static int compactionTrigger(Family family, FileSizes sizes) {
        return Math.max(USUAL_COMPACTION_TRIGGER, family == Family.DATA ? sizes.levelZeroFiles() * 2 / 5 : 0);
    }

    /** The sizes of memtables, files and compactions with which the database is opened. */
    FileSizes sizes() {
        return sizes;
    }

    /** The options that change the memtable and file sizes of a column family while the database is open. */
    static MutableColumnFamilyOptions resized(Family family, FileSizes sizes) {
        return MutableColumnFamilyOptions.builder()
                .setWriteBufferSize(memtableBytes(family, sizes))
                .setLevel0FileNumCompactionTrigger(compactionTrigger(family, sizes))
                .setTargetFileSizeBase(sizes.fileBytes())
                .setMaxBytesForLevelBase(sizes.levelBytes())
                .setMaxCompactionBytes(sizes.pieceBytes())
                .setLevel0SlowdownWritesTrigger(sizes.levelZeroFiles())
                .build();
    }

    private BlockBasedTableConfig table() {
        return new BlockBasedTableConfig()
                // Fixed, so that the last release can still open a volume after an update of RocksDB.
                .setFormatVersion(7)
                .setBlockCache(blockCache)
                .setFilterPolicy(bloom)
                .setBlockSize(BLOCK_BYTES)
                // Indexes and filters count against the cache: otherwise memory would grow with the data.
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                // Once they outgrow the cache, a look-up reads one block of each instead of those of a whole file.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setMetadataBlockSize(BLOCK_BYTES)
                .setPinTopLevelIndexAndFilter(true)
                .setEnableIndexCompression(false);
    }

    private ColumnFamilyOptions common() {
        return handles.own(new ColumnFamilyOptions())
                .setTableFormatConfig(table())
                .setWriteBufferSize(SMALL_MEMTABLE_BYTES)
                // Keys that miss the node's own cache are rarely in a memtable. A Bloom filter saves that search.
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setTargetFileSizeBase(sizes.fileBytes())
                .setMaxBytesForLevelBase(sizes.levelBytes())
                .setMaxCompactionBytes(sizes.pieceBytes())
                .setLevel0SlowdownWritesTrigger(sizes.levelZeroFiles())
                // Never stop writes, however many files level 0 has. On a full disk the stop would last until a
                // compaction has room, and would block Raft votes too.
                .setLevel0StopWritesTrigger(Integer.MAX_VALUE)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setBottommostCompressionType(CompressionType.ZSTD_COMPRESSION)
                .setBottommostCompressionOptions(handles.own(new CompressionOptions())
                        .setLevel(ZSTD_LEVEL)
                        .setEnabled(true));
    }

    long blockCacheBytes() {
        return memory.blockCacheBytes();
    }

    long blockCacheUsageBytes() {
        return blockCache.getUsage();
    }

    @Override
    public void close() {
        handles.close();
    }
}
