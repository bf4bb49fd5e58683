package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.FindLogEnd;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The {@link TrackingLog}s of the shards that a lane leads, within a bounded amount of memory. */
final class TrackingLogs implements Leading.Listener {

    /** For all logs of the lane, and for one answer. */
    static final int MAX_BYTES = 2 << 20;

    private static final int MAX_LOGS = 4_096;
    private static final int MAX_WAITING = 4_096;
    private static final byte[] NO_NAME = {};

    /** A question for the end of a log. It waits for a majority's confirmation of the term, and then for rounds. */
    private static final class Search {
        final int shard;
        final FindLogEnd question;
        final Consumer<Answer> door;
        final OwnRead confirmation;

        @Nullable
        BooleanSupplier isDecided;

        boolean hasFailed;

        Search(LaneState here, Leading leading, int shard, FindLogEnd question, Consumer<Answer> door) {
            this.shard = shard;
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
        if (!isTrackable(question.bucket())) {
            door.accept(Unanswered.UNAVAILABLE);
        } else if (searches.size() >= MAX_WAITING) {
            door.accept(Unanswered.OVERLOADED);
        } else {
            var search = new Search(here, leading, shard, question, door);
            searches.add(search);
            leading.take(shard, search.confirmation);
        }
    }

    private boolean isTrackable(int bucket) {
        Key any = new Key(bucket, NO_NAME);
        return here.table().isLed(any) && !here.table().isDeleted(any);
    }

    void onRead(int shard, ReadLog read, Consumer<Answer> door) {
        TrackingLog log = find(shard, read.bucket());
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

    /** Its readers then have a gap, and tell their clients to drop everything. */
    @Override
    public void onCleared(int shard, int bucket) {
        Map<Integer, TrackingLog> ofShard = byShardAndBucket.get(shard);
        TrackingLog log = ofShard == null ? null : ofShard.remove(Key.inAllDatabases(bucket));
        if (log != null) {
            close(log);
        }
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
            search.door.accept(endOf(search.shard, search.question));
        } else {
            return false;
        }
        return true;
    }

    private Answer endOf(int shard, FindLogEnd question) {
        TrackingLog log = find(shard, question.bucket());
        if (log == null && logs >= MAX_LOGS) {
            return Unanswered.OVERLOADED;
        } else if (log == null) {
            log = new TrackingLog(here, question.bucket());
            byShardAndBucket.computeIfAbsent(shard, _ -> new TreeMap<>()).put(log.bucket, log);
            logs++;
        }
        log.renew(question.logsExpiries());
        noteExpiries(log);
        return log.end();
    }

    private void noteExpiries(TrackingLog log) {
        if (log.logsExpiries()) {
            here.trackedExpiries.set(Key.baseOf(log.bucket));
        }
    }

    void look() {
        // The read's time limit also covers the wait for intents.
        searches.forEach(search -> search.hasFailed |= search.confirmation.isLate());
        here.trackedExpiries.clear();
        for (Map<Integer, TrackingLog> ofShard : byShardAndBucket.values()) {
            for (TrackingLog log : List.copyOf(ofShard.values())) {
                if (log.isAbandoned() || !isTrackable(log.bucket)) {
                    ofShard.remove(log.bucket);
                    close(log);
                } else {
                    log.release(here.nowMs());
                    bytes -= log.bytes();
                    log.dropOld();
                    bytes += log.bytes();
                    noteExpiries(log);
                }
            }
        }
        byShardAndBucket.values().removeIf(Map::isEmpty);
    }
}
