package dev.kvorum.core.node.scan;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.ReadView;
import dev.kvorum.core.lane.view.ViewRead;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.View;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a {@link View} from its holders, for one command of a client's node. */
public final class ViewReader {

    /** After this answer, fewer keys must be read at a time. */
    public static final Failed TOO_LARGE =
            Failed.notApplied(ErrorCode.VALUE_TOO_LARGE, "the values are too large for one request");

    private static final Failed LOST = Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE, "a node that kept the keys for this command has failed: send it again");

    public static final Failed CROWDED =
            Failed.notApplied(ErrorCode.OVERLOADED, "too many commands are reading many keys: send fewer at once");

    private static final int SHARDS_AT_ONCE = 16;

    /** Of the values that one call of {@link #read} fetches, unless it is a single one. */
    private static final int MAX_VALUES_BYTES = 4 << 20;

    /** Which part of the objects a command needs. */
    public enum Detail {
        VALUES,
        EXISTENCE
    }

    private final View view;
    private final BiConsumer<WatchMessage.Question, Consumer<WatchMessage.Answer>> holders;
    private final TreeMap<Integer, View.Part> byFirstSlot = new TreeMap<>();

    /** @param holders answers each question once, after the call has returned, and on the caller's thread */
    public ViewReader(Answer pinned, BiConsumer<WatchMessage.Question, Consumer<WatchMessage.Answer>> holders) {
        this.view = View.read(new WireReader(((Answer.Bulk) pinned).bytes()));
        this.holders = holders;
        view.parts().forEach(part -> byFirstSlot.put(part.slots().first(), part));
    }

    /**
     * Lists the live keys that match, several shards at a time.
     *
     * @param pages gets each page, and returns why the listing must stop, if so
     * @param ended gets the failure, or null
     */
    public void list(KeyFilter filter, Function<List<Key>, @Nullable Failed> pages, Consumer<@Nullable Failed> ended) {
        new Listing(filter, pages, ended).goOn();
    }

    /** Answers like a program of reads. */
    public void read(List<Key> keys, Detail detail, Consumer<ClientReply> sink) {
        Map<View.Part, List<Key>> byPart = new LinkedHashMap<>();
        keys.forEach(key -> byPart.computeIfAbsent(
                        Objects.requireNonNull(byFirstSlot.floorEntry(key.slot()))
                                .getValue(),
                        _ -> new ArrayList<>())
                .add(key));
        var reading = new Reading(keys, byPart.size(), sink);
        int bytesOfKey = keys.size() == 1 ? Integer.MAX_VALUE : Math.max(1, MAX_VALUES_BYTES / keys.size());
        byPart.forEach((part, wanted) -> {
            int maxBytes = detail == Detail.EXISTENCE ? 0 : bytesOfKey * wanted.size();
            ask(part, new ViewRead.Objects(wanted, maxBytes), answer -> reading.onAnswer(wanted.size(), answer));
        });
    }

    /** Must be called several times within {@link View#LEASE_MS}. */
    public void renew() {
        view.parts().forEach(part -> ask(part, ViewRead.Lease.RENEW, _ -> {}));
    }

    /** Must be called at most once, because other commands may share the view. */
    public void release() {
        view.parts().forEach(part -> ask(part, ViewRead.Lease.RELEASE, _ -> {}));
    }

    private void ask(View.Part part, ViewRead read, Consumer<WatchMessage.Answer> then) {
        holders.accept(new ReadView(view.id(), part, read), then);
    }

    private static Failed failureOf(WatchMessage.Answer answer) {
        return answer == WatchMessage.Unanswered.OVERLOADED ? CROWDED : LOST;
    }

    private final class Listing {
        private final KeyFilter filter;
        private final Function<List<Key>, @Nullable Failed> pages;
        private final Consumer<@Nullable Failed> ended;
        private @Nullable Failed failure;
        private int begun;
        private int open;

        Listing(KeyFilter filter, Function<List<Key>, @Nullable Failed> pages, Consumer<@Nullable Failed> ended) {
            this.filter = filter;
            this.pages = pages;
            this.ended = ended;
        }

        void goOn() {
            while (failure == null
                    && open < SHARDS_AT_ONCE
                    && begun < view.parts().size()) {
                View.Part part = view.parts().get(begun++);
                if (part.slots().overlaps(filter.slots())) {
                    askFrom(part, null);
                }
            }
            if (open == 0) {
                ended.accept(failure);
            }
        }

        private void askFrom(View.Part part, @Nullable Key from) {
            open++;
            ask(part, new ViewRead.Names(filter, view.nowMs(), from), answer -> {
                open--;
                if (failure == null && answer instanceof WatchMessage.Names(List<Key> keys, Key next)) {
                    failure = pages.apply(keys);
                    if (failure == null && next != null) {
                        askFrom(part, next);
                    }
                } else if (failure == null) {
                    failure = failureOf(answer);
                }
                goOn();
            });
        }
    }

    private final class Reading {
        private final List<Key> keys;
        private final Consumer<ClientReply> sink;
        private final Map<Key, KvObject> objects = new HashMap<>();
        private @Nullable Failed failure;
        private int open;

        Reading(List<Key> keys, int open, Consumer<ClientReply> sink) {
            this.keys = keys;
            this.open = open;
            this.sink = sink;
        }

        void onAnswer(int wanted, WatchMessage.Answer answer) {
            if (!(answer instanceof WatchMessage.Shown(List<StoredObject> shown))) {
                failure = failureOf(answer);
            } else if (shown.size() < wanted) {
                failure = failure == null ? TOO_LARGE : failure;
            } else {
                shown.forEach(stored -> objects.put(stored.key(), stored.object()));
            }
            if (--open == 0) {
                sink.accept(failure != null ? failure : reply());
            }
        }

        private ClientReply reply() {
            List<ClientReply> values = keys.stream()
                    .<ClientReply>map(key -> new ClientReply.Value(
                            Objects.requireNonNull(objects.get(key)), view.nowMs(), Achieved.NOTHING))
                    .toList();
            return new ClientReply.Ran(ClientReply.Ran.End.DONE, values, Achieved.NOTHING);
        }
    }
}
