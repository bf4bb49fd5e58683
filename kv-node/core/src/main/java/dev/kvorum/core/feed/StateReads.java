package dev.kvorum.core.feed;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.NoStates;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.ReadStates;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads pages of this replica's store for a leader's scan. One runs at a time, because a page may take 1 MiB. */
final class StateReads {
    private static final int MAX_WAITING = 256;

    /** A read that began later would probably end after the leader has given up, and delay the others in vain. */
    private static final int MAX_WAIT_MS = MajorityScans.ANSWER_MS / 2;

    private record Waiting(
            long scanId,
            NodeId leader,
            ReadStates read,
            @Nullable Key after,
            long sinceMs) {}

    private final LaneState here;
    private final BiConsumer<NodeId, WatchMessage> send;
    private final ArrayDeque<Waiting> line = new ArrayDeque<>();

    StateReads(LaneState here, BiConsumer<NodeId, WatchMessage> send) {
        this.here = here;
        this.send = send;
    }

    void onRead(NodeId from, ReadStates read) {
        Bookmark.Scanning scan = read.poll().bookmark().scan();
        if (scan == null || line.size() >= MAX_WAITING || !votes(read)) {
            send.accept(from, new NoStates(read.id()));
            return;
        }
        line.add(new Waiting(here.nextId(), from, read, scan.reached(), here.nowMs()));
        if (line.size() == 1) {
            readNext();
        }
    }

    private void readNext() {
        Waiting next = line.peek();
        if (next != null) {
            Selection keys = next.read.poll().selection();
            here.emit(new ReplicationEffect.Scan(next.scanId, keys.slots(), next.after, null, keys.bucket(), false));
        }
    }

    /** Takes the result of any scan of the lane; {@code page} is null if it has failed. */
    void end(long scanId, @Nullable Scanned page) {
        if (line.isEmpty() || line.getFirst().scanId != scanId) {
            return;
        }
        Waiting done = line.remove();
        List<Waiting> late = new ArrayList<>(0);
        while (!line.isEmpty() && here.nowMs() - line.getFirst().sinceMs > MAX_WAIT_MS) {
            late.add(line.remove());
        }
        readNext();
        late.forEach(each -> send.accept(each.leader, new NoStates(each.read.id())));
        // The shard may have moved away during the read.
        send.accept(
                done.leader, page != null && votes(done.read) ? states(done.read, page) : new NoStates(done.read.id()));
    }

    private boolean votes(ReadStates read) {
        int shard = Watching.shardOf(here, read.poll().slots());
        return shard >= 0
                && here.votes()
                && here.isRead(shard)
                && here.entry(shard).epoch() == read.epoch();
    }

    private States states(ReadStates read, Scanned page) {
        Poll poll = read.poll();
        long horizonMs = here.horizons.ms(Watching.shardOf(here, poll.slots()));
        List<KeyState> keys = new ArrayList<>();
        int bytes = 0;
        for (StoredObject stored : page.objects()) {
            if (poll.selection().contains(stored.key())) {
                keys.add(KeyState.of(stored, poll.bookmark().after()));
                bytes += keys.getLast().sizeBytes();
                if (bytes >= poll.pageBytes()) {
                    return new States(read.id(), keys, stored.key(), horizonMs);
                }
            }
        }
        return new States(read.id(), keys, page.cursor(), horizonMs);
    }
}
