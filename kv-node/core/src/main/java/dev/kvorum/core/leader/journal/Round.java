package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One round of a leader, from its first change until all its changes are published. */
final class Round {

    /** A key's last change within the round. */
    static final class Change {
        StoredObject stored;

        /** The key's object before the round, until the round is proposed. */
        KvObject former;

        boolean isPatch;

        /** Whether the object comes from an intent that the round commits. */
        boolean isInIntent;

        Change(StoredObject stored, KvObject former) {
            this.stored = stored;
            this.former = former;
        }
    }

    final long number;

    /** Empty once the round is decided. */
    Map<Key, Change> changes = new LinkedHashMap<>();

    long time;

    /** Of the change log; 0 until the round is proposed. */
    long interval;

    List<Journal.Sender> senders = List.of();

    /** How many changes still keep the round in the journal. */
    int unpublished;

    /** What the round takes in the replicas' journals. Until it is proposed, pages count whole. */
    long bytes;

    /** The objects of the staged changes that the round commits, for those who listen when it is decided. */
    List<List<StoredObject>> staged = List.of();

    Round(long number) {
        this.number = number;
    }

    boolean isInIntent(Key key) {
        Change change = changes.get(key);
        return change != null && change.isInIntent && !change.isPatch;
    }

    boolean hasObjectsOfIntents() {
        for (Change change : changes.values()) {
            if (change.isInIntent && !change.isPatch) {
                return true;
            }
        }
        return false;
    }

    /** A decided round may be retained for long, and must not keep objects that are published meanwhile. */
    void forgetContent() {
        changes = Collections.emptyMap();
        senders = List.of();
        staged = List.of();
    }
}
