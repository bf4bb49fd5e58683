package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.WorkerTask.Worker;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the leaders of one lane share: the ways to replicas, disk and workers, and the bound on their journals. */
public final class LeaderLane {

    /** Is told which replicas hold a published object, so that it can keep hints for the others. */
    public interface Unacknowledged {
        void onPublished(long id, Key key, List<NodeId> holders);
    }

    public final LaneState here;
    final LocalObjects objects;
    final Unacknowledged unacknowledged;
    final JournalRoom room;

    long publishingBytes;
    long completionBytes;

    /** The values that the leaders are loading and publishing for adopted renewals. */
    long renewingBytes;

    private final LongMap<Runnable> tasks = new LongMap<>();

    /** The messages of this node to itself, which arrive before the step ends. */
    private final ArrayDeque<LeaderMessage> ownMessages = new ArrayDeque<>();

    public LeaderLane(LaneState here, LocalObjects objects, Unacknowledged unacknowledged) {
        this.here = here;
        this.objects = objects;
        this.unacknowledged = unacknowledged;
        this.room = new JournalRoom(here, null);
    }

    /** The size of the objects that the leaders have yet to publish. */
    public long unpublishedBytes() {
        return room.heldBytes();
    }

    /** About what the lane's leaders have sent besides their rounds, and so may delay the answer to one. */
    long unacknowledgedBytes() {
        return publishingBytes + completionBytes;
    }

    public void send(NodeId to, LeaderMessage message) {
        if (to.equals(here.self)) {
            here.explanations.onSent(here.self, message);
            ownMessages.add(message);
        } else {
            here.send(to, message);
        }
    }

    public boolean hasOwnMessage() {
        return !ownMessages.isEmpty();
    }

    public LeaderMessage takeOwnMessage() {
        here.explanations.onReceived(here.self, ownMessages.element());
        return ownMessages.remove();
    }

    public void onWorker(WorkerTask task, Runnable then) {
        long id = here.nextId();
        tasks.put(id, then);
        here.emit(new ReplicationEffect.RunOnWorker(id, task));
    }

    /** Reads a scratch file on a worker thread. The lane then gets the result, or null if the file has failed. */
    public <T> void onScratch(Supplier<T> read, Consumer<@Nullable T> then) {
        briefly(_ -> read.get(), then);
    }

    /** The same for any {@linkplain WorkerTask#isBrief brief} work. */
    public <T> void briefly(Function<WorkerTask.Worker, T> work, Consumer<@Nullable T> then) {
        var task = new WorkerTask() {
            @Nullable
            T result;

            @Override
            public void run(Worker worker) {
                try {
                    result = work.apply(worker);
                } catch (UncheckedIOException _) {
                    result = null;
                }
            }

            @Override
            public boolean isBrief() {
                return true;
            }

            @Override
            public void kill() {
                // It ends soon anyway.
            }
        };
        onWorker(task, () -> then.accept(task.result));
    }

    /** Returns false if no task of a present leader has this id. */
    public boolean onWorkerEnded(long id) {
        Runnable then = tasks.remove(id);
        if (then != null) {
            then.run();
        }
        return then != null;
    }
}
