package dev.kvorum.storage;

import dev.kvorum.storage.rocks.Cursor;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StoredKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Collects one page of a scan. */
final class PageCollector implements RocksStore.Visitor {

    private final PageLimits limits;
    private final IntPredicate buckets;
    private final List<Scan.Entry> entries = new ArrayList<>();
    private long bytes;
    private byte @Nullable [] last;
    private boolean more;

    PageCollector(PageLimits limits, IntPredicate buckets) {
        this.buckets = buckets;
        this.limits = limits;
    }

    /** The smallest key that sorts after {@code stored}. */
    static byte[] after(byte[] stored) {
        return Arrays.copyOf(stored, stored.length + 1);
    }

    @Override
    public boolean visit(Cursor at) throws RocksDBException {
        more = entries.size() >= limits.keys() || bytes >= limits.bytes();
        if (more) {
            return false;
        }
        byte[] stored = at.key();
        while (!buckets.test(StoredKey.bucket(stored))) {
            at.seek(StoredKey.of(StoredKey.slot(stored), StoredKey.bucket(stored) + 1, new byte[0]));
            if (!at.isValid()) {
                return false;
            }
            stored = at.key();
        }
        byte[] value = at.value();
        entries.add(new Scan.Entry(StoredKey.slot(stored), StoredKey.bucket(stored), StoredKey.key(stored), value));
        bytes += stored.length + value.length;
        last = stored;
        return true;
    }

    Scan.Page page() {
        return new Scan.Page(List.copyOf(entries), more ? last : null);
    }
}
