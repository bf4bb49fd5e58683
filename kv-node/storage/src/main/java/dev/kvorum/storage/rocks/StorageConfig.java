package dev.kvorum.storage.rocks;

import dev.kvorum.storage.files.PageCache;
import java.nio.file.Path;

/**
 * Where a node keeps its data, and how much memory and disk space that may take.
 *
 * @param dataDir the directory; created when missing, empty before the first start
 * @param name the configured name of the node, at most 253 characters. It is stored in the directory, which a node of
 *     another name then cannot open
 * @param pageCache tells whether unsynced writes are still in the kernel's page cache; {@link PageCache.Source#KERNEL}
 *     except in tests
 */
public record StorageConfig(Path dataDir, String name, Memory memory, Reserve reserve, PageCache.Source pageCache) {

    private static final int NAME_LIMIT = 253;

    public StorageConfig {
        if (name.isBlank() || name.length() > NAME_LIMIT) {
            throw new IllegalArgumentException(
                    "name must have 1 to " + NAME_LIMIT + " characters, not \"" + name + '"');
        }
    }

    /** The defaults of a node with a memory limit of 1 GiB. */
    public static StorageConfig of(Path dataDir, String name) {
        return new StorageConfig(dataDir, name, Memory.DEFAULT, Reserve.DEFAULT, PageCache.Source.KERNEL);
    }

    public StorageConfig with(Memory other) {
        return new StorageConfig(dataDir, name, other, reserve, pageCache);
    }

    public StorageConfig with(Reserve other) {
        return new StorageConfig(dataDir, name, memory, other, pageCache);
    }

    public StorageConfig with(PageCache.Source other) {
        return new StorageConfig(dataDir, name, memory, reserve, other);
    }

    /**
     * The storage's memory limits: two for RocksDB, outside the heap, and one for the write queue on the heap.
     *
     * @param blockCacheBytes blocks, indexes and filters of the files, shared by all column families
     * @param memtableBytes the memtables of all column families together
     * @param queueBytes operations that wait to be written; more are refused
     */
    public record Memory(long blockCacheBytes, long memtableBytes, long queueBytes) {

        public static final Memory DEFAULT = new Memory(256 << 20, 64 << 20, 32 << 20);

        public Memory {
            atLeast("blockCacheBytes", blockCacheBytes, 1 << 20);
            atLeast("memtableBytes", memtableBytes, 1 << 20);
            atLeast("queueBytes", queueBytes, 64 << 10);
        }
    }

    /**
     * The reserve: disk space that client writes must leave free. It is the larger of the two amounts.
     *
     * @param bytes a number of bytes
     * @param perMille a share of the disk's size, in thousandths; beyond 2 GiB, a share of the table files
     */
    public record Reserve(long bytes, int perMille) {

        public static final Reserve DEFAULT = new Reserve(256 << 20, 50);

        public Reserve {
            atLeast("reserve bytes", bytes, 0);
            if (perMille < 0 || perMille >= 1000) {
                throw new IllegalArgumentException("reserve perMille must be 0 to 999, not " + perMille);
            }
        }
    }

    private static void atLeast(String what, long given, long least) {
        if (given < least) {
            throw new IllegalArgumentException(what + " must be at least " + least + ", not " + given);
        }
    }
}
