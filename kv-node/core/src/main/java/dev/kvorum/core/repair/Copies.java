package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.turn.Background;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The shards that one lane has yet to copy from other replicas. Runs a few {@link Copy copies} at once, so that one
 * streams while others replay or compare, and hands each answer to the step that waits for it.
 */
final class Copies {

    private static final int MAX_RUNNING = 4;

    final LaneState here;
    final LocalObjects objects;
    final WriteBacklog staging;
    final StreamFailures failures;

    private final IntConsumer copied;
    private final TreeMap<Integer, Copy> missing = new TreeMap<>();
    private final List<Copy> running = new ArrayList<>();

    private int shardsDone;
    private long keys;
    private long bytes;
    private long elapsedMs;
    private long lastTickMs;
    private volatile RepairProgress.Copying progress = RepairProgress.NONE.copying();

    /**
     * @param copied is called with a shard's number once that shard has been copied from enough replicas
     */
    Copies(LaneState here, LocalObjects objects, WriteBacklog staging, IntConsumer copied) {
        this.here = here;
        this.objects = objects;
        this.staging = staging;
        this.failures = new StreamFailures(here);
        this.copied = copied;
    }

    /** May be called from any thread. It counts a shard before the authority hears of that copy. */
    RepairProgress.Copying progress() {
        return progress;
    }

    private void showProgress() {
        progress = new RepairProgress.Copying(shardsDone, missing.size(), keys, bytes, elapsedMs);
    }

    void count(long receivedKeys, long receivedBytes) {
        keys += receivedKeys;
        bytes += receivedBytes;
        showProgress();
    }

    boolean hasAny(Predicate<Integer> shard) {
        return missing.keySet().stream().anyMatch(shard);
    }

    boolean has(int shard) {
        return missing.containsKey(shard);
    }

    boolean hasPageInFlight() {
        return running.stream().anyMatch(copy -> copy.step() instanceof Paging paging && !paging.rests());
    }

    /** Among how many copies the rate of a move is divided. With streams, that rate is the limit of the whole node. */
    int sharersOfRate() {
        return here.table().has(Feature.STREAMS) ? here.lane.lanes() * running.size() : 1;
    }

    // ---- which copies run

    /** Queues this shard to be copied from its beginning; {@link #start} starts the copy. */
    void add(int shard) {
        if (missing.isEmpty()) {
            lastTickMs = here.nowMs();
        }
        remove(shard);
        missing.put(shard, new Copy(shard, this));
        showProgress();
    }

    /** Stops copying this shard. Returns false if it was not being copied. */
    boolean remove(int shard) {
        Copy copy = missing.remove(shard);
        CopyStep step = copy == null ? null : copy.step();
        if (step != null) {
            step.cancel();
        }
        running.remove(copy);
        showProgress();
        return copy != null;
    }

    void clear() {
        List.copyOf(missing.keySet()).forEach(this::remove);
    }

    /**
     * Starts as many copies as may run: first those of shards that lack a replica, and of each kind the busiest. Those
     * without a live source are tried again at the next call.
     */
    void start() {
        List<Integer> busiest = missing.isEmpty() ? List.of() : here.table().busiest();
        start(busiest, copy -> copy.kind() == Background.Kind.REBUILD);
        start(busiest, copy -> true);
    }

    private void start(List<Integer> busiest, Predicate<Copy> isDue) {
        for (int rank = 0; rank < busiest.size() && running.size() < MAX_RUNNING; rank++) {
            start(missing.get(busiest.get(rank)), isDue);
        }
        var next = missing.firstEntry();
        for (; next != null && running.size() < MAX_RUNNING; next = missing.higherEntry(next.getKey())) {
            start(next.getValue(), isDue);
        }
    }

    private void start(@Nullable Copy copy, Predicate<Copy> isDue) {
        if (copy != null && isDue.test(copy) && !running.contains(copy)) {
            running.add(copy);
            goOn(copy);
        }
    }

    /** Lets each running copy begin its next step, and starts others in place of those that have ended. */
    private void goOn() {
        int before = running.size();
        if (before > 0) {
            List.copyOf(running).forEach(this::goOn);
        }
        if (running.size() < before) {
            start();
        }
    }

    private void goOn(Copy copy) {
        switch (copy.goOn()) {
            case BUSY -> {}
            case WITHOUT_SOURCE -> running.remove(copy);
            case DONE -> {
                shardsDone++;
                remove(copy.shard);
                copied.accept(copy.shard);
            }
        }
    }

    // ---- inputs

    void onTick() {
        if (missing.isEmpty()) {
            return;
        }
        elapsedMs += here.nowMs() - lastTickMs;
        lastTickMs = here.nowMs();
        showProgress();
        for (Copy copy : running) {
            CopyStep step = copy.step();
            if (step != null) {
                step.onTick();
            }
        }
        goOn();
    }

    /** Hands an answer to the step of this kind that has asked under this id, if there is one. */
    <S extends CopyStep> void tell(Class<S> kind, long id, Consumer<S> answer) {
        for (Copy copy : running) {
            CopyStep step = copy.step();
            if (step != null && step.id == id && kind.isInstance(step)) {
                answer.accept(kind.cast(step));
                goOn();
                return;
            }
        }
    }

    void onAnswer(NodeId from, FetchAnswer page) {
        tell(Paging.class, page.id(), paging -> paging.onAnswer(from, page));
    }

    void onObjectMerged(long id) {
        staging.onMerged(id);
        tell(Paging.class, id, Paging::onObjectMerged);
    }

    void onNotes(OfNotes answer) {
        staging.onNotes(answer);
        running.forEach(copy -> copy.onNotes(answer));
        goOn();
    }

    /** Called when the source refused the request with this id, or the local store failed it. */
    void onFailed(long id) {
        staging.onFailed(id);
        tell(CopyStep.class, id, step -> step.copy.onFailed());
    }
}
