package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.log.LogReplay;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.transfer.ObjectVisitor;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the objects of a base in some slots, in the store's order, and passes on those of a point of its log. */
final class Replaying implements ObjectVisitor, AutoCloseable {

    private final MergedLog log;
    private final LogReplay rules;
    private final MergedLog.Cursor cursor;
    private final Iterator<StoredRange> ranges;
    private final ObjectVisitor to;
    private StoredRange range;
    private @Nullable StoredObject logged;

    /** @param ranges those of the base that have any of the slots, in order */
    Replaying(MergedLog log, SlotRange slots, List<StoredRange> ranges, ObjectVisitor to, Meter meter) {
        this.log = log;
        this.rules = log.replayOf(slots);
        this.cursor = log.read(slots, meter);
        this.ranges = ranges.iterator();
        this.range = this.ranges.next();
        this.to = to;
    }

    void begin() throws IOException {
        logged = cursor.next();
    }

    @Override
    public void visit(Key key, KvObject base) throws IOException {
        while (logged != null && Key.STORE_ORDER.compare(logged.key(), key) < 0) {
            give(logged.key(), KvObject.ABSENT, logged.object());
            logged = cursor.next();
        }
        if (logged != null && logged.key().equals(key)) {
            give(key, base, logged.object());
            logged = cursor.next();
        } else if (log.wants(key)) {
            give(key, base, KvObject.ABSENT);
        }
    }

    /** Passes on the keys that follow the last of the base. */
    void finish() throws IOException {
        while (logged != null) {
            give(logged.key(), KvObject.ABSENT, logged.object());
            logged = cursor.next();
        }
    }

    private void give(Key key, KvObject base, KvObject changes) throws IOException {
        while (!range.slots().contains(key.slot())) {
            range = ranges.next();
        }
        KvObject object = rules.objectOf(key, base, range.horizonMs(), changes);
        if (!object.isAbsent()) {
            to.visit(key, object);
        }
    }

    @Override
    public void close() {
        cursor.close();
    }
}
