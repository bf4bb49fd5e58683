package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.journal.StagedChange;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The prepared changes of one attempt in one slot. It is stored as the attempt's id and the changes.
 *
 * @param changes if they are {@linkplain StagedChange staged}, their commit record, followed by any withheld strings
 * @param staged the clients' keys among staged changes, for watches. A later leader's watches read them from the store
 */
record Intent(AttemptId attempt, Map<Key, KvObject> changes, List<StoredObject> staged) {

    static Intent read(WireReader in) {
        return new Intent(AttemptId.read(in), Changes.read(in), List.of());
    }

    byte[] toBytes() {
        return Changes.write(changes, attempt.write(new WireWriter())).toBytes();
    }

    Key key() {
        Key first = changes.keySet().iterator().next();
        return JournalRecords.key(
                ClearMarks.isRecord(first) ? ClearMarks.INTENT : JournalRecords.INTENT, first, attempt);
    }

    /** The changes of an attempt that clears the keys with this number. They concern all slots of the shard. */
    static Map<Key, KvObject> clearing(int bucket) {
        return Collections.singletonMap(ClearMarks.recordOf(bucket), KvObject.ABSENT);
    }

    /** The number whose keys it clears, if it does. */
    OptionalInt cleared() {
        Key first = changes.keySet().iterator().next();
        return ClearMarks.isRecord(first) ? OptionalInt.of(ClearMarks.bucketOf(first)) : OptionalInt.empty();
    }

    /** Null unless the changes are staged. */
    @Nullable
    StoredObject commitRecord() {
        var first = changes.entrySet().iterator().next();
        var stored = new StoredObject(first.getKey(), first.getValue());
        return StagedChange.isCommit(stored) ? stored : null;
    }
}
