package dev.kvorum.storage.files;

/**
 * Says up to which write batch RocksDB's write-ahead log was acknowledged, and up to which it was synced.
 *
 * @param committed number of the last acknowledged batch; the log must reach it unless the page cache was lost
 * @param synced number of the last synced batch; the log must reach it in any case
 * @param cache identifies the page cache that holds the batches between the two
 * @param boot how often the node had started on this volume when this was written
 */
public record CommitMark(long committed, long synced, PageCache cache, Completeness completeness, long boot) {

    CommitMark reached(long nowCommitted, long nowSynced) {
        return new CommitMark(nowCommitted, nowSynced, cache, completeness, boot);
    }

    CommitMark heldBy(PageCache other) {
        return new CommitMark(committed, synced, other, completeness, boot);
    }

    CommitMark judged(Completeness now) {
        return new CommitMark(committed, synced, cache, now, boot);
    }
}
