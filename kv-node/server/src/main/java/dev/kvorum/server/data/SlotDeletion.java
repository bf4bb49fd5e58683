package dev.kvorum.server.data;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.cache.ObjectCache;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import java.util.List;

/** Deletes the objects of a shard that has moved away, from the store and from the cache of its event loop. */
final class SlotDeletion implements CommitListener {

    private final ReplicationEffect.Drop drop;
    private final ObjectCache cache;
    private final Loop loop;

    SlotDeletion(ReplicationEffect.Drop drop, ObjectCache cache, Loop loop) {
        this.drop = drop;
        this.cache = cache;
        this.loop = loop;
    }

    /**
     * Queues the deletion of the shard's objects and staged writes. The store accepts it even when the disk is full,
     * because lack of space may be why the shard was moved.
     */
    void begin(NodeStorage storage) {
        Change change = new Change.Together(List.of(
                new Change.DeleteSlots(drop.slots().first(), drop.slots().end()),
                StoreNotes.deletion(Note.Range.staged(drop.slots()))));
        if (storage.submitAnyway(new WriteOp(change, Durability.FSYNC, drop.id(), this)) != Submitted.ACCEPTED) {
            end(new NotesFailed(drop.id()));
        }
    }

    @Override
    public void committed(long[] ids, int count) {
        end(new NotesWritten(drop.id()));
    }

    @Override
    public void failed(long[] ids, int count, Throwable cause) {
        end(new NotesFailed(drop.id()));
    }

    private void end(OfNotes answer) {
        loop.context().runOnContext(here -> {
            cache.forgetSlots(drop.slots().first(), drop.slots().end());
            loop.take(answer);
        });
    }
}
