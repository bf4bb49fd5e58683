package dev.kvorum.core.leader;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the leaders of one lane share: the ways to replicas and to the disk, and the bound on their journals. */
final class Shared {
    final LaneState here;
    final LocalObjects objects;
    final Promises promises;
    final Leaders.Unacknowledged unacknowledged;

    /** Starts anti-entropy on a shard at once. */
    final IntConsumer catchUp;

    final List<Leading.Listener> listeners = new ArrayList<>();
    final LongMap<KeyLoad> loads = new LongMap<>();
    final LongMap<Runnable> tasks = new LongMap<>();
    final LongMap<Consumer<ClientReply>> requests = new LongMap<>();
    final TransactionCounts counts = new TransactionCounts();
    final LongMap<Publication> publications = new LongMap<>();

    /** The messages of this node to itself, which arrive before the step ends. */
    final ArrayDeque<LeaderMessage> ownMessages = new ArrayDeque<>();

    /** The leaders that have something to send when the event loop's turn ends. */
    final ArrayDeque<Leader> due = new ArrayDeque<>();

    final JournalRoom room;
    final ConvoyMemory convoyMemory;
    final RecentPages recentPages = new RecentPages();
    final SpilledAnswers answers = new SpilledAnswers(this);

    long publishingBytes;
    long completionBytes;
    long pinnedBytes;

    Shared(
            LaneState here,
            LocalObjects objects,
            Replica replica,
            Leaders.Unacknowledged unacknowledged,
            IntConsumer catchUp) {
        this.catchUp = catchUp;
        this.here = here;
        this.objects = objects;
        this.room = new JournalRoom(here, null);
        this.convoyMemory = new ConvoyMemory(here);
        this.unacknowledged = unacknowledged;
        this.promises = new Promises(this, replica);
    }

    /** About what the lane's leaders have sent besides their rounds, and so may delay the answer to one. */
    long unacknowledgedBytes() {
        return publishingBytes + completionBytes;
    }

    void send(NodeId to, LeaderMessage message) {
        if (to.equals(here.self)) {
            here.explanations.onSent(here.self, message);
            ownMessages.add(message);
        } else {
            here.send(to, message);
        }
    }

    /** Sends a message to the leader of the key's slot. The reply comes in a later step, also if it is a failure. */
    void request(Key inSlot, TransactionMessage message, int timeoutMs, Consumer<ClientReply> then) {
        int majority = here.ring().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        long id = here.nextId();
        requests.put(id, then);
        here.emit(new ReplicationEffect.Request(
                id, new ClientRequest(inSlot, new Operation.Participate(message), levels, null, 0, timeoutMs)));
    }

    void onWorker(WorkerTask task, Runnable then) {
        long id = here.nextId();
        tasks.put(id, then);
        here.emit(new ReplicationEffect.RunOnWorker(id, task));
    }

    /** Reads a scratch file on a worker thread. The lane then gets the result, or null if the file has failed. */
    <T> void onScratch(Supplier<T> read, Consumer<@Nullable T> then) {
        var task = new WorkerTask() {
            @Nullable
            T result;

            @Override
            public void run(Worker worker) {
                try {
                    result = read.get();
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

    /** Whether a shard number from another node is one of this lane. */
    boolean hasShard(int shard) {
        return here.table().hasShard(shard) && here.lane.owns(shard);
    }
}
