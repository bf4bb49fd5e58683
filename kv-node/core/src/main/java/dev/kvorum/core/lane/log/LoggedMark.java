package dev.kvorum.core.lane.log;

import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A {@linkplain ClearMarks mark} in the change log. It is an entry like any other, under the key of the mark's record
 * with the slots in bytes 5 to 8 of its name. That key lies in slot 0, and no store has it.
 */
public record LoggedMark(int bucket, SlotRange slots, long revision) {

    private static final int SLOTS_AT = 1 + Integer.BYTES;

    public static boolean isMark(Key key) {
        return ClearMarks.isRecord(key);
    }

    public static LoggedMark of(Key key, KvObject object) {
        byte[] name = key.bytes();
        SlotRange slots = SlotRange.read(new WireReader(name, SLOTS_AT, name.length - SLOTS_AT));
        return new LoggedMark(ClearMarks.bucketOf(key), slots, object.highestHlc());
    }

    public Key key() {
        Key record = ClearMarks.recordOf(bucket);
        var name = new WireWriter().putRaw(record.bytes(), 0, SLOTS_AT);
        slots.write(name);
        name.putRaw(new byte[record.bytes().length - name.size()]);
        return record.hidden(name.toBytes());
    }

    public KvObject object() {
        var value = new Sibling(new Dot(0, revision), Kind.BYTES, "", 0, revision, new byte[0], new byte[0]);
        return KvObject.ABSENT.overwriteAll(value);
    }
}
