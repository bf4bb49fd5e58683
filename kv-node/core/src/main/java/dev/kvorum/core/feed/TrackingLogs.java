package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.FindLogEnd;
import dev.kvorum.core.lane.WatchMessage.FindSharedLogEnd;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link TrackingLog}s of the shards that a lane leads, within a bounded amount of memory. Each event loop asks for
 * the own logs of only a few sharded buckets, and for the shards' shared logs beyond those.
 */
final class TrackingLogs implements Leading.Listener {

    /** For all logs of the lane, and for one answer. */
    static final int MAX_BYTES = 2 << 20;

    private static final int MAX_LOGS = 16_384;
    private static final int MAX_WAITING = 4_096;
    private static final byte[] NO_NAME = {};

    /** Stands in the place of a bucket's key number for the shared log. */
    private static final int SHARED = -1;

    /** A question for the end of a log. It waits for a majority's confirmation of the term, and then for rounds. */
    private final class Search {
        final int shard;
        final int log;
        final FindSharedLogEnd question;
        final Consumer<Answer> door;
        final OwnRead confirmation;

        @Nullable
        BooleanSupplier isDecided;

        boolean hasFailed;

        Search(int shard, int log, FindSharedLogEnd question, Consumer<Answer> door) {
            this.shard = shard;
            this.log = log;
            this.question = question;
            this.door = door;
            // Any read is answered only after a confirmation (rule 8). No write has this key, so it meets no lock.
            Key unused = new Key(question.bucket(), NO_NAME)
                    .hiddenIn(question.slots().first(), NO_NAME);
            this.confirmation = new OwnRead(here, unused, read -> {
                hasFailed |= read.isEmpty() || !leading.leads(shard);
                isDecided = hasFailed ? null : leading.decidesPresentWrites(shard);
            });
        }
    }

    private final LaneState here;
    private final Leading leading;
    private final TreeMap<Integer, Map<Integer, TrackingLog>> byShardAndBucket = new TreeMap<>();
    private final List<Search> searches = new ArrayList<>();
    private int logs;
    private long bytes;

    TrackingLogs(LaneState here, Leading leading) {
        this.here = here;
        this.leading = leading;
    }

    void onFindEnd(int shard, FindLogEnd question, Consumer<Answer> door) {
        var logged = new BitSet();
        logged.set(Key.baseOf(question.bucket()));
        BitSet expiring = question.logsExpiries() ? logged : new BitSet();
        search(
                shard,
                question.bucket(),
                new FindSharedLogEnd(question.bucket(), question.slots(), logged, expiring),
                door);
    }

    void onFindEnd(int shard, FindSharedLogEnd question, Consumer<Answer> door) {
        search(shard, SHARED, question, door);
    }

    private void search(int shard, int log, FindSharedLogEnd question, Consumer<Answer> door) {
        if (!isTrackable(question.bucket())) {
            door.accept(Unanswered.UNAVAILABLE);
        } else if (searches.size() >= MAX_WAITING) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            var search = new Search(shard, log, question, door);
            searches.add(search);
            leading.take(shard, search.confirmation);
        }
    }

    private boolean isTrackable(int bucket) {
        Key any = new Key(bucket, NO_NAME);
        return here.table().isLed(any) && !here.table().isDeleted(any);
    }

    void onRead(int shard, ReadLog read, Consumer<Answer> door) {
        TrackingLog shared = find(shard, SHARED);
        TrackingLog log = shared != null && read.after().isInLogOf(shared.end()) ? shared : find(shard, read.bucket());
        if (log == null) {
            door.accept(Unanswered.FORGOTTEN);
        } else {
            log.serve(read, door);
        }
    }

    private @Nullable TrackingLog find(int shard, int bucket) {
        Map<Integer, TrackingLog> ofShard = byShardAndBucket.get(shard);
        return ofShard == null ? null : ofShard.get(bucket);
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {
        Map<Integer, TrackingLog> ofShard = logs == 0 ? null : byShardAndBucket.get(shard);
        if (ofShard != null) {
            for (TrackingLog log : ofShard.values()) {
                bytes -= log.bytes();
                log.onDecided(objects);
                bytes += log.bytes();
            }
            if (bytes > MAX_BYTES) {
                trim();
            }
        }
    }

    @Override
    public boolean awaitsChanges(int shard) {
        return byShardAndBucket.containsKey(shard);
    }

    /** Takes from the largest logs first, and leaves room for some rounds. */
    private void trim() {
        for (int each = MAX_BYTES / 2; bytes > MAX_BYTES * 3 / 4; each /= 2) {
            for (Map<Integer, TrackingLog> ofShard : byShardAndBucket.values()) {
                for (TrackingLog log : ofShard.values()) {
                    bytes -= log.bytes();
                    log.trim(each);
                    bytes += log.bytes();
                }
            }
        }
    }

    /** Readers of an older release know no note of a flush, so they get a gap. */
    @Override
    public void onCleared(int shard, int bucket) {
        Map<Integer, TrackingLog> ofShard = byShardAndBucket.get(shard);
        if (ofShard != null && here.table().has(Feature.SHARED_TRACKING)) {
            ofShard.values().forEach(log -> change(log, () -> log.onCleared(Key.baseOf(bucket))));
        } else if (ofShard != null) {
            // A node that knows of the new level earlier may have opened the shared one.
            Stream.of(Key.inAllDatabases(bucket), SHARED)
                    .map(ofShard::remove)
                    .filter(Objects::nonNull)
                    .forEach(this::close);
        }
    }

    private void change(TrackingLog log, Runnable change) {
        bytes -= log.bytes();
        change.run();
        bytes += log.bytes();
    }

    @Override
    public void onTermEnded(int shard) {
        searches.forEach(search -> search.hasFailed |= search.shard == shard);
        Map<Integer, TrackingLog> ofShard = byShardAndBucket.remove(shard);
        if (ofShard != null) {
            ofShard.values().forEach(this::close);
        }
    }

    private void close(TrackingLog log) {
        logs--;
        bytes -= log.bytes();
        log.close();
    }

    /** Called after each input, because a read is answered before the listeners hear of its round. */
    void goOn() {
        if (!searches.isEmpty()) {
            searches.removeIf(this::answerIfDone);
        }
    }

    private boolean answerIfDone(Search search) {
        if (search.hasFailed) {
            search.door.accept(Unanswered.UNAVAILABLE);
        } else if (search.isDecided != null && search.isDecided.getAsBoolean()) {
            search.door.accept(endOf(search));
        } else {
            return false;
        }
        return true;
    }

    private Answer endOf(Search search) {
        TrackingLog log = find(search.shard, search.log);
        if (log == null && logs >= MAX_LOGS && search.log != SHARED) {
            return Unanswered.OVERLOADED;
        } else if (log == null) {
            log = new TrackingLog(here);
            byShardAndBucket.computeIfAbsent(search.shard, _ -> new TreeMap<>()).put(search.log, log);
            logs++;
        }
        log.renew(search.question.logged(), search.question.expiring());
        log.noteExpiries();
        return log.end();
    }

    void look() {
        // The read's time limit also covers the wait for intents.
        searches.forEach(search -> search.hasFailed |= search.confirmation.isLate());
        here.trackedExpiries.clear();
        for (Map<Integer, TrackingLog> ofShard : byShardAndBucket.values()) {
            ofShard.entrySet().removeIf(entry -> closeOrAge(entry.getKey(), entry.getValue()));
        }
        byShardAndBucket.values().removeIf(Map::isEmpty);
    }

    private boolean closeOrAge(int bucket, TrackingLog log) {
        if (log.isAbandoned() || (bucket != SHARED && !isTrackable(bucket))) {
            close(log);
            return true;
        }
        log.release(here.nowMs());
        change(log, log::dropOld);
        change(log, log::endLeases);
        log.noteExpiries();
        return false;
    }
}
