package dev.kvorum.server.data;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the notes of one event loop's lanes, such as hints and horizons. */
final class NoteAccess implements CommitListener {
    private static final Logger LOG = LoggerFactory.getLogger(NoteAccess.class);

    /**
     * Limits how many stored hints are read at once. It is small because each hint becomes a write to a replica that
     * has only just come back.
     */
    private static final PageLimits PAGE = new PageLimits(64, 256 << 10);

    private final Vertx vertx;
    private final NodeStorage storage;
    private final Loop loop;
    private final Runnable wakeCommitter;

    NoteAccess(Vertx vertx, NodeStorage storage, Loop loop, Runnable wakeCommitter) {
        this.vertx = vertx;
        this.storage = storage;
        this.loop = loop;
        this.wakeCommitter = wakeCommitter;
    }

    void write(ReplicationEffect.WriteNotes write) {
        onQueued(write.id(), storage.queue(op(write.id(), write.notes(), Durability.FSYNC)));
    }

    void write(ReplicationEffect.WriteJournals write) {
        onQueued(write.id(), storage.queueAnyway(op(write.id(), write.notes(), write.durability())));
    }

    private WriteOp op(long id, List<Note> notes, Durability durability) {
        return new WriteOp(StoreNotes.change(notes), durability, id, this);
    }

    private void onQueued(long id, Submitted result) {
        if (result == Submitted.ACCEPTED) {
            wakeCommitter.run();
        } else {
            loop.take(new NotesFailed(id));
        }
    }

    void read(ReplicationEffect.ReadNotes read) {
        LOG.debug("a lane reads notes of kind {}", read.range().from()[0]);
        Workers.call(vertx, () -> new StoreNotes(storage).read(read.range(), PAGE))
                .onSuccess(notes -> loop.take(new NotesRead(read.id(), notes)))
                .onFailure(failed -> loop.take(new NotesFailed(read.id())));
    }

    @Override
    public void committed(long[] ids, int count) {
        answer(ids, count, NotesWritten::new);
    }

    @Override
    public void failed(long[] ids, int count, Throwable cause) {
        answer(ids, count, NotesFailed::new);
    }

    private void answer(long[] ids, int count, LongFunction<OfNotes> answer) {
        loop.context()
                .runOnContext(
                        here -> Arrays.stream(ids, 0, count).mapToObj(answer).forEach(loop::take));
    }
}
