package dev.kvorum.core.leader.program;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Purpose;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.command.Spill;
import dev.kvorum.core.command.StoredKeys;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.WorkerTask.Worker;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.request.ExpiryEvents;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.redis.CursorKeys;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One run of a program on a worker thread. It sees the leader's objects of its slot as they were at its start, and
 * reads all others from the store. The slot's lock keeps both valid. The lane reads the results only after the run.
 */
public final class LongRun extends WorkerHost implements WorkerTask {

    /** About the heap for a key and its object, without their bytes. */
    private static final int KEY_BYTES = 256;

    /** A larger string is read again when it is needed, because most programs only replace or delete it. */
    private static final int MAX_KEPT_STRING_BYTES = 512;

    private static final int READ_STEPS = 512;

    /** Every node can run what the narrow limits allow. */
    private static final long LEAST_NODE_BYTES = 48 << 20;

    public static final Failed KILLED =
            Failed.notApplied(ErrorCode.BAD_REQUEST, "Script killed by user with SCRIPT KILL; it has had no effect");

    /** What the run is to do besides running its request. */
    enum Need {
        /** The leader has caught up in the slot, so its store has all that is not in its memory. */
        READ_STORE,
        SPILL,
        FIND_EXPIRED,
        JUDGE_SHRINKING
    }

    final Programs.Times times;
    final Effort effort;
    final long memoryBytes;

    private final ClientRequest request;
    private final Map<Key, KvObject> objects;
    private final EnumSet<Need> needs;
    private final ClearMarks marks;

    private @Nullable StoredObject lastString;
    private long loadedBytes;

    /** The pages that were read last, if the run spills. */
    private final Map<Key, KvObject> pages = new HashMap<>(0);

    private long pageBytes;
    private final long maxPageBytes;

    /** Closed by the lane, once the run has ended and its changes are staged. */
    final Spill spill;

    private final CursorKeys cursors;

    /** Null unless the run has listed keys. */
    @Nullable
    StoredKeys listed;

    /** Whether the run has ended because it lists keys, and the leader had not caught up. */
    boolean lacksStore;

    /** The lengths of the strings that were too large to be kept. */
    private final Map<Key, Integer> forgotten = new HashMap<>(0);

    Programs.@Nullable Run result;
    List<Notice> expired = List.of();
    Growth growth = Growth.GROWS;
    long journalBytes;
    long heldBytes;
    long renewedBytes;
    long wantedBytes;
    long highestRevision;

    volatile boolean isKilled;

    LongRun(ShardJournal journal, LeaderRequest job, Bounds bounds, CursorKeys cursors, EnumSet<Need> needs) {
        super(journal.leadership.here, job.key());
        Leadership leadership = journal.leadership;
        LaneState here = leadership.here;
        this.request = job.request();
        this.objects = job.showSlot();
        this.needs = needs;
        this.marks = journal.marks.latest();
        // It changes no earlier chunk in place, because a read may name that before the run ends.
        this.times = new Programs.Times(
                leadership.clock.nextTime(),
                leadership.clock.expiryMs(),
                journal.decidedTime(),
                here.horizons.ms(leadership.shard));
        this.cursors = cursors;
        this.memoryBytes = bounds.memoryBytes();
        this.effort = new Effort(this::fits, bounds);
        this.maxPageBytes = here.charges.memory().spillBytes();
        this.spill = new Spill(
                maxPageBytes,
                here.nextId(),
                request.operation(),
                here.has(Feature.HELD_REPLIES) ? here.self : null,
                () -> Objects.requireNonNull(worker).newScratch());
    }

    public static long maxMemoryBytes(LaneState here) {
        return Math.max(LEAST_NODE_BYTES, here.charges.memory().programBytes());
    }

    boolean has(Need need) {
        return needs.contains(need);
    }

    @Override
    public void run(Worker on) {
        worker = on;
        try {
            result = Programs.run(request, this::load, times, this, effort);
            if (result instanceof Programs.Done done) {
                measure(done);
            }
        } catch (RuntimeException failure) {
            result = new Programs.Done(Collections.emptyMap(), effort.replyTo(failure));
        }
        if (!(result instanceof Programs.Done done) || done.reply().failure() != null) {
            spill.close();
        }
        worker = null;
    }

    private void measure(Programs.Done done) {
        journalBytes = Programs.journalBytes(done.changed(), this::before);
        heldBytes = Programs.journalBytes(done.changed(), _ -> KvObject.ABSENT);
        if (has(Feature.RENEWALS)) {
            done.changed().forEach(this::recallIfRenewed);
            renewedBytes = Programs.renewedBytes(done.changed(), this::before);
        }
        if (has(Need.JUDGE_SHRINKING)) {
            growth = Shrinking.judge(request, effort, done.changed(), this::load, spill);
        } else if (Purpose.of(request.operation(), Purpose.PRODUCES) == Purpose.REMOVES) {
            // Its own staged chunks may fill the disk.
            growth = Growth.SHRINKS;
        }
        if (has(Need.FIND_EXPIRED)) {
            expired = ExpiryEvents.of(done, this::load, times.nowMs());
        }
    }

    /** The run has not kept the large strings that it has read. A renewed one shares its bytes with the change. */
    private void recallIfRenewed(Key key, KvObject changed) {
        Sibling value = changed.latest();
        Integer formerBytes = forgotten.get(key);
        if (value != null && formerBytes != null && formerBytes == value.value().length) {
            KvObject stored = Objects.requireNonNull(worker).read(key);
            Sibling former = stored == null ? null : stored.latest();
            if (stored != null && former != null && Renewal.holds(marks.shown(key, stored), changed)) {
                objects.put(key, marks.shown(key, Renewal.of(value, former.hlc(), former.expiresAtMs())));
            }
        }
    }

    /** The object before the run, if it is a page that the run has read, or a string that it has renewed. */
    KvObject before(Key key) {
        return objects.getOrDefault(key, pages.getOrDefault(key, KvObject.ABSENT));
    }

    private @Nullable KvObject load(Key key) {
        KvObject object = objects.getOrDefault(key, pages.get(key));
        if (object != null || !has(Need.READ_STORE)) {
            return object;
        }
        if (lastString != null && lastString.key().equals(key)) {
            return lastString.object();
        }
        object = Objects.requireNonNull(worker).read(key);
        if (object != null) {
            object = marks.shown(key, object);
            onRead(key, object);
        }
        return object;
    }

    private void onRead(Key key, KvObject object) {
        object.forgetEncoded();
        highestRevision = Math.max(highestRevision, object.highestHlc());
        if (has(Need.SPILL) && key.isHidden() && PageId.named(key.bytes()) != null) {
            onPageRead(key, object);
            return;
        }
        effort.spend(effort.isWide() ? READ_STEPS + object.valueBytes() / 4L : 0);
        if (key.isHidden() || object.valueBytes() <= MAX_KEPT_STRING_BYTES) {
            objects.put(key, object);
            // The program charges the bytes of the pages that it reads.
            loadedBytes += KEY_BYTES + key.bytes().length + (key.isHidden() ? 0 : object.valueBytes());
            effort.checkMemory();
        } else {
            lastString = new StoredObject(key, object);
            forgotten.put(key, object.valueBytes());
        }
    }

    /** The program charges the pages that it reads, and forgets them about as often. */
    private void onPageRead(Key key, KvObject page) {
        if (pageBytes > maxPageBytes) {
            pages.clear();
            pageBytes = 0;
        }
        pages.put(key, page);
        pageBytes += KEY_BYTES + page.valueBytes();
    }

    @Override
    public @Nullable Spill spill() {
        return has(Need.SPILL) ? spill : null;
    }

    @Override
    public @Nullable StoredKeys storedKeys() {
        lacksStore = !has(Need.READ_STORE);
        if (listed == null && !lacksStore) {
            listed = new StoredKeys(objects, this::list, cursors.copy());
        }
        return listed;
    }

    private boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
        return Objects.requireNonNull(worker)
                .list(slot, from, (key, object) -> visitor.test(key, marks.shown(key, object)));
    }

    private boolean fits(long bytes, long expectedBytes) {
        wantedBytes = loadedBytes + expectedBytes;
        return loadedBytes + bytes <= memoryBytes || (!effort.isWide() && memoryBytes >= LEAST_NODE_BYTES);
    }

    @Override
    public void kill() {
        isKilled = true;
        effort.interrupt(KILLED);
    }
}
