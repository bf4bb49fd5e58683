package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.ReadStates;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a scan from so many replicas that one of them has each published write. The leader's own store is
 * not enough, because it may lack writes of earlier terms.
 */
final class MajorityScans {
    static final int ANSWER_MS = 3_000;

    private record Page(
            List<NodeId> awaited, int needed, List<States> answers, long endMs, Consumer<Optional<States>> done) {}

    /** Pays for the answers that wait for those of further replicas. Each can hold a value of megabytes. */
    private record Waiting(long id, @Nullable NodeId receiver) implements Charges.Payer {}

    private final LaneState here;
    private final Leading leading;
    private final BiConsumer<NodeId, WatchMessage> send;
    private final TreeMap<Long, Page> pages = new TreeMap<>();

    MajorityScans(LaneState here, Leading leading, BiConsumer<NodeId, WatchMessage> send) {
        this.here = here;
        this.leading = leading;
        this.send = send;
    }

    /** Gives {@code done} the newest state of each key of the page, or nothing if too few replicas answer. */
    void read(int shard, Poll poll, Consumer<Optional<States>> done) {
        long id = here.nextId();
        if (poll.selection().match() == Selection.Match.KEY) {
            Key key = new Key(poll.selection().bucket(), poll.selection().bytes());
            leading.take(
                    shard,
                    new OwnRead(
                            here,
                            key,
                            read -> done.accept(read.map(object -> pageOf(id, new StoredObject(key, object), poll)))));
            return;
        }
        Row row = here.table().row(shard);
        int needed = Math.min(row.toSeeAll(here.ring().factor() / 2 + 1), row.mostOthersToRead() + 1);
        pages.put(
                id, new Page(new ArrayList<>(row.voters()), needed, new ArrayList<>(), here.nowMs() + ANSWER_MS, done));
        row.voters().forEach(voter -> send.accept(voter, new ReadStates(id, row.epoch(), poll)));
    }

    private States pageOf(long id, StoredObject only, Poll poll) {
        KeyState state = KeyState.of(only, poll.bookmark().after());
        return new States(id, List.of(state), null, here.horizons.ms(here.shardOf(only.key())));
    }

    void onStates(NodeId from, States states) {
        Page page = pages.get(states.id());
        if (page != null && page.awaited.remove(from)) {
            page.answers.add(states);
            if (page.answers.size() >= page.needed) {
                end(states.id(), Optional.of(merged(page.answers)));
            } else if (!here.charges.receive(new Waiting(states.id(), null), largeBytes(states))) {
                end(states.id(), Optional.empty());
            }
        }
    }

    private static long largeBytes(States states) {
        return states.keys().stream()
                .map(KeyState::object)
                .mapToLong(object -> object != null && object.isLarge() ? object.heapBytes() : 0)
                .sum();
    }

    private void end(long id, Optional<States> result) {
        here.charges.onAnswered(new Waiting(id, null));
        Objects.requireNonNull(pages.remove(id)).done.accept(result);
    }

    void onRefused(NodeId from, long id) {
        Page page = pages.get(id);
        if (page != null && page.awaited.remove(from) && page.answers.size() + here.live(page.awaited) < page.needed) {
            end(id, Optional.empty());
        }
    }

    void look() {
        while (!pages.isEmpty() && here.nowMs() >= pages.firstEntry().getValue().endMs) {
            end(pages.firstKey(), Optional.empty());
        }
    }

    /** The page ends where the shortest answer does: beyond that, the answers are too few. */
    private static States merged(List<States> answers) {
        TreeMap<Key, KeyState> newest = new TreeMap<>(Key.STORE_ORDER);
        Key reached = null;
        long horizonMs = 0;
        for (States answer : answers) {
            for (KeyState state : answer.keys()) {
                newest.merge(state.key(), state, (one, other) -> one.revision() > other.revision() ? one : other);
            }
            Key last = answer.reached();
            if (reached == null || (last != null && Key.STORE_ORDER.compare(last, reached) < 0)) {
                reached = last;
            }
            horizonMs = Math.max(horizonMs, answer.horizonMs());
        }
        Map<Key, KeyState> within = reached == null ? newest : newest.headMap(reached, true);
        return new States(answers.getFirst().id(), List.copyOf(within.values()), reached, horizonMs);
    }
}
