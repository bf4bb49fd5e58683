package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The decided objects that one leader is publishing, one at a time for each key, and the flushes that wait. */
final class Publishing implements Leading.Publisher {
    private static final int FLUSH_MS = 5_000;

    private static final class Flush {
        final Consumer<OptionalLong> done;
        final long deadlineMs;
        long round;
        long time;

        Flush(Consumer<OptionalLong> done, long deadlineMs) {
            this.done = done;
            this.deadlineMs = deadlineMs;
        }
    }

    private final Leader leader;
    private final Map<Key, Publication> running = new LinkedHashMap<>();
    private final ArrayDeque<Flush> flushes = new ArrayDeque<>(0);

    /** What was decided during the pause. */
    private final Map<Key, Publication> withheld = new LinkedHashMap<>();

    private boolean isPaused;

    Publishing(Leader leader) {
        this.leader = leader;
    }

    void publish(StoredObject stored) {
        long round = leader.rounds.decided();
        if (isPaused) {
            Publication former = withheld.get(stored.key());
            withheld.put(stored.key(), new Publication(leader, stored, former == null ? round : former.round));
        } else {
            publish(stored, round);
        }
    }

    private void publish(StoredObject stored, long round) {
        Publication former = running.get(stored.key());
        if (former == null) {
            begin(new Publication(leader, stored, round));
        } else {
            former.next = new Publication(leader, stored, former.next == null ? round : former.next.round);
        }
    }

    private void begin(Publication publication) {
        running.put(publication.key(), publication);
        publication.begin();
    }

    void onPublished(Publication done) {
        done.end();
        running.remove(done.key());
        leader.keys.onPublished(done.stored);
        if (done.next != null) {
            begin(done.next);
        }
        if (!flushes.isEmpty() || leader.hasQueued()) {
            leader.becomeDue();
        }
    }

    @Override
    public void pause() {
        isPaused = true;
    }

    @Override
    public boolean isIdle() {
        return running.isEmpty();
    }

    @Override
    public void resume() {
        isPaused = false;
        withheld.values().forEach(one -> publish(one.stored, one.round));
        withheld.clear();
    }

    /** Rule 10. */
    void flush(Consumer<OptionalLong> done) {
        Flush flush = new Flush(done, leader.here.nowMs() + FLUSH_MS);
        flushes.add(flush);
        leader.rounds.nextTime();
        flush.round = leader.rounds.want();
    }

    void onDecided() {
        for (Flush flush : flushes) {
            if (flush.round == leader.rounds.decided()) {
                flush.time = leader.rounds.decidedTime();
                leader.becomeDue();
            }
        }
    }

    void answerFlushes() {
        while (!flushes.isEmpty() && isPublished(flushes.element().round)) {
            Flush flush = flushes.remove();
            flush.done.accept(OptionalLong.of(flush.time));
        }
    }

    private boolean isPublished(long round) {
        return round <= leader.rounds.decided()
                && running.values().stream().allMatch(one -> one.round > round)
                && withheld.values().stream().allMatch(one -> one.round > round);
    }

    void onTick() {
        if (!running.isEmpty()) {
            List.copyOf(running.values()).forEach(Publication::onTick);
        }
        failFlushes(leader.here.nowMs());
    }

    void end() {
        running.values().forEach(Publication::end);
        withheld.clear();
        failFlushes(Long.MAX_VALUE);
    }

    private void failFlushes(long upToMs) {
        while (!flushes.isEmpty() && flushes.element().deadlineMs <= upToMs) {
            flushes.remove().done.accept(OptionalLong.empty());
        }
    }
}
