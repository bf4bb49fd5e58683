package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.ReadView;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.view.ViewRead;
import dev.kvorum.core.leader.journal.LeaderLane;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ListedKey;
import dev.kvorum.core.request.View;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The parts of {@link View}s that one lane keeps. Each is a pin of the store, and outlasts the term that took it.
 * Worker threads read them.
 */
public final class Views {

    /** Of one bucket in one shard. Each keeps the table files and memtables of its moment. */
    private static final int MAX_VIEWS = 16;

    /** A client that reads nothing must not keep them for ever. */
    private static final int MAX_AGE_MS = 3_600_000;

    private static final int MAX_RUNNING = 4;

    /** Each event loop of the cluster may have a few questions for every shard. */
    private static final int MAX_WAITING = 8_192;

    private static final byte[] NOTHING = {};
    private static final Answer DONE = new WatchMessage.Shown(List.of());

    private record Name(AttemptId view, int firstSlot) {}

    /**
     * What a participant knows of the moment of a pin.
     *
     * @param occupied the slots in which the store may have keys
     */
    record Content(int bucket, SlotRange slots, BitSet occupied, ClearMarks marks) {}

    private final class Part {
        final Content content;
        final WorkerTask.Pin pin;
        final long pinnedMs = here.nowMs();
        long heardMs = pinnedMs;
        long readMs = pinnedMs;
        int readers;

        Part(Content content, WorkerTask.Pin pin, int readers) {
            this.content = content;
            this.pin = pin;
            this.readers = readers;
        }
    }

    private final LeaderLane lane;
    private final LaneState here;
    private final Map<Name, Part> parts = new LinkedHashMap<>(0);
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);
    private final List<WorkerTask.Pin> toClose = new ArrayList<>(0);
    private int running;

    Views(LeaderLane lane) {
        this.lane = lane;
        this.here = lane.here;
    }

    public int size() {
        return parts.size();
    }

    /** If need be, it drops a view whose client has stopped reading. */
    boolean makeRoom(int bucket, SlotRange slots) {
        List<Map.Entry<Name, Part>> present = parts.entrySet().stream()
                .filter(each -> each.getValue().content.slots.overlaps(slots)
                        && Key.baseOf(each.getValue().content.bucket) == Key.baseOf(bucket))
                .sorted(Comparator.comparingLong(each -> each.getValue().readMs))
                .toList();
        if (present.size() < MAX_VIEWS) {
            return true;
        }
        Part idlest = present.getFirst().getValue();
        boolean isIdle = here.nowMs() - idlest.readMs > View.LEASE_MS;
        if (isIdle) {
            drop(present.getFirst().getKey().view, idlest.content.slots);
        }
        return isIdle;
    }

    void keep(AttemptId view, Content content, WorkerTask.Pin pin, int readers) {
        drop(view, content.slots);
        parts.put(new Name(view, content.slots.first()), new Part(content, pin, readers));
    }

    void drop(AttemptId view, SlotRange slots) {
        Part part = parts.isEmpty() ? null : parts.remove(new Name(view, slots.first()));
        if (part != null) {
            close(part.pin);
        }
    }

    /** That may delete table files, so a worker thread does it after the next tick. */
    void close(WorkerTask.Pin pin) {
        toClose.add(pin);
    }

    public void onQuestion(ReadView question, Consumer<Answer> door) {
        Part part = parts.get(new Name(question.view(), question.slots().first()));
        if (part == null) {
            door.accept(Unanswered.FORGOTTEN);
            return;
        }
        part.heardMs = here.nowMs();
        part.readMs = question.read() instanceof ViewRead.Lease ? part.readMs : here.nowMs();
        switch (question.read()) {
            case ViewRead.Names names -> inTurn(() -> list(part, names), door);
            case ViewRead.Objects objects -> inTurn(() -> show(part, objects), door);
            case ViewRead.Lease lease -> {
                if (lease == ViewRead.Lease.RELEASE && --part.readers == 0) {
                    drop(question.view(), question.slots());
                }
                door.accept(DONE);
            }
        }
    }

    private void inTurn(Supplier<Answer> read, Consumer<Answer> door) {
        if (waiting.size() >= MAX_WAITING) {
            door.accept(Unanswered.OVERLOADED);
            return;
        }
        waiting.add(() -> lane.briefly(_ -> read.get(), answer -> {
            running--;
            door.accept(answer == null ? Unanswered.UNAVAILABLE : answer);
            runWaiting();
        }));
        runWaiting();
    }

    private void runWaiting() {
        while (running < MAX_RUNNING && !waiting.isEmpty()) {
            running++;
            waiting.remove().run();
        }
    }

    private static Answer list(Part part, ViewRead.Names wanted) {
        Key from = wanted.from();
        BitSet slots = new BitSet();
        slots.set(
                Math.max(wanted.filter().slots().first(), from == null ? 0 : from.slot()),
                wanted.filter().slots().end());
        slots.and(part.content.occupied);
        var scan = new RangeScan(wanted.filter(), from, wanted.nowMs(), new TreeMap<>(), slots);
        scan.marks = part.content.marks;
        scan.read(part.pin);
        return scan.hasFailed
                ? Unanswered.UNAVAILABLE
                : new WatchMessage.Names(scan.keys.stream().map(ListedKey::key).toList(), scan.next);
    }

    private static Answer show(Part part, ViewRead.Objects wanted) {
        List<StoredObject> objects = new ArrayList<>();
        long bytes = 0;
        for (Key key : wanted.keys()) {
            KvObject stored = part.pin.read(key);
            if (stored == null) {
                return Unanswered.UNAVAILABLE;
            }
            KvObject object = part.content.marks.shown(key, stored);
            object = wanted.maxBytes() == 0 ? withoutValue(object) : object;
            bytes += object.valueBytes();
            if (bytes > wanted.maxBytes()) {
                break;
            }
            objects.add(new StoredObject(key, object));
        }
        return new WatchMessage.Shown(objects);
    }

    private static KvObject withoutValue(KvObject object) {
        Sibling value = object.latest();
        return value == null || value.kind() == Kind.TOMBSTONE
                ? object
                : KvObject.ABSENT.overwriteAll(
                        new Sibling(value.dot(), Kind.BYTES, "", value.endMs(), value.hlc(), NOTHING, NOTHING));
    }

    public void onTick() {
        for (var each = parts.values().iterator(); each.hasNext(); ) {
            Part part = each.next();
            if (here.nowMs() - part.heardMs > View.LEASE_MS || here.nowMs() - part.pinnedMs > MAX_AGE_MS) {
                each.remove();
                close(part.pin);
            }
        }
        if (!toClose.isEmpty()) {
            List<WorkerTask.Pin> pins = List.copyOf(toClose);
            toClose.clear();
            lane.briefly(
                    _ -> {
                        pins.forEach(WorkerTask.Pin::close);
                        return pins;
                    },
                    _ -> {});
        }
    }
}
