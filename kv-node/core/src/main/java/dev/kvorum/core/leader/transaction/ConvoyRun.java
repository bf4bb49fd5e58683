package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.GuessedAnswers;
import dev.kvorum.core.command.Guesses;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.command.Span;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.WorkerTask.Worker;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.program.LongRun;
import dev.kvorum.core.leader.program.WorkerHost;
import dev.kvorum.core.leader.request.ExpiryEvents;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.ReadAhead;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.DiskUse;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.UndeclaredKeys;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a convoy's requests, each on the changes of those before it. It takes a key that is not locked for absent,
 * which is right for most undeclared keys, and lets it find all further ones at once. The lane reads the results only
 * after the run, and does not change the locked objects during it.
 */
final class ConvoyRun extends WorkerHost implements WorkerTask {

    private static final long ODD = 0x9E3779B97F4A7C15L;

    private static final int RUNS_BEFORE_GUESSED_ANSWERS = 2;
    private static final int PLAIN_RUN_EVERY = 7;

    /** @param expired the events of the expired values that the request deletes */
    record Result(ClientReply reply, List<Notice> expired) {}

    record Allowance(Bounds bounds, long memoryBytes, boolean mayGuessAnswers) {}

    private record Member(ClientRequest request, Programs.Times times, Effort effort) {}

    final List<Result> results = new ArrayList<>();
    final Map<Key, KvObject> changes = new LinkedHashMap<>();

    /** The keys that it has taken for absent, and the pages that it has lacked. */
    final Set<Key> missing = new LinkedHashSet<>();

    /** The time by which values have expired for the last member. */
    final long time;

    Growth growth = Growth.READS;

    /** Whether it has stopped for lack of time on the event loop, or of memory. */
    boolean needsMore;

    long resultBytes;
    long wantedBytes;

    /** The index of the member that was killed; otherwise -1. */
    volatile int killed = -1;

    private final List<Member> members = new ArrayList<>();
    private final Map<Key, KvObject> locked;
    private final Map<Key, KvObject> pages = new LinkedHashMap<>(0);
    private final @Nullable GuessedAnswers answers;
    private final Guesses guesses;
    private final long memoryBytes;
    private final boolean findsExpired;
    private volatile int current;

    /** The keys that the present member names, if its reply is to tell the {@link #undeclared} ones; otherwise null. */
    private @Nullable Collection<Key> named;

    private final Set<Key> undeclared = new LinkedHashSet<>(0);

    ConvoyRun(Leadership leadership, List<LeaderRequest> jobs, Allowance allowance, LockedKeys keys) {
        super(leadership.here, jobs.getFirst().key());
        LaneState here = leadership.here;
        this.locked = keys.objects;
        this.answers = allowance.mayGuessAnswers && guessesAnswers(keys.additions)
                ? new GuessedAnswers(missing::contains)
                : null;
        this.guesses = new Guesses(answers);
        this.memoryBytes = allowance.memoryBytes;
        this.findsExpired = here.audience.wantsEvents();
        // A participant's revisions may be ahead of this shard's.
        long firstRevision = Math.max(leadership.clock.nextTime(), keys.highestRevision + 1);
        for (LeaderRequest job : jobs) {
            var span = new Span(
                    unique(here), firstRevision, keys::horizonMs, guesses, changes.keySet(), keys.listed, keys.copies);
            var effort = new Effort(this::fits, allowance.bounds);
            effort.repeat(job.effort());
            job.keep(effort);
            var times = new Programs.Times(
                    Math.max(leadership.clock.nextTime(), firstRevision + members.size() + 1),
                    leadership.clock.expiryMs(),
                    0,
                    0,
                    Long.MAX_VALUE,
                    span);
            members.add(new Member(job.request(), times, effort));
        }
        this.time = leadership.clock.nextExpiryTime();
    }

    /** A random negative number, which names new pages. */
    static long unique(LaneState here) {
        return (here.session() + here.nextId() * ODD) | Long.MIN_VALUE;
    }

    /** A guessed answer can end a script that would have gone on with nil, so some of the later runs guess none. */
    private static boolean guessesAnswers(int earlierRuns) {
        return earlierRuns >= RUNS_BEFORE_GUESSED_ANSWERS && earlierRuns % PLAIN_RUN_EVERY != 0;
    }

    boolean hasGuessedAnswers() {
        return answers != null && answers.hasGuessed();
    }

    /** Whether the results count, now that the missing keys are locked (rule T3). */
    boolean hasGuessedRight() {
        return results.size() == members.size()
                && missing.stream()
                        .allMatch(key -> Objects.requireNonNull(locked.get(key)).newest(0) == null);
    }

    /** Adds to the missing pages. Those were reached from locked keys, so their neighbours are locked too. */
    void readAhead(ReadAhead ahead) {
        for (Key page : pages.keySet()) {
            Sibling stored = locked.getOrDefault(page, KvObject.ABSENT).latest();
            if (stored != null) {
                List<PageId> chosen = ahead.below(
                        stored.value(),
                        id -> locked.containsKey(page.hidden(id.name())),
                        id -> missing.contains(page.hidden(id.name())));
                chosen.forEach(id -> missing.add(page.hidden(id.name())));
            }
        }
    }

    /** The pages that it has read or written. */
    Map<Key, KvObject> usedPages() {
        changes.forEach((key, object) -> {
            if (Orphans.pageOf(key) != null) {
                pages.put(key, object);
            }
        });
        return pages;
    }

    @Override
    public void run(Worker on) {
        worker = on;
        runOn(this, () -> false);
        worker = null;
    }

    void runOn(Host host, BooleanSupplier isOverdue) {
        for (int at = 0; at < members.size() && !needsMore && killed < 0; at++) {
            current = at;
            if (missing.isEmpty()) {
                guesses.forget();
            }
            if (answers != null) {
                answers.onRequest();
            }
            Member member = members.get(at);
            member.effort.endWhen(isOverdue);
            Programs.Run run = runOne(member, host);
            needsMore = member.effort.lacksMemory()
                    || (member.effort.hasPassedBounds() && !member.effort.isWide())
                    || (at + 1 < members.size() && isOverdue.getAsBoolean());
            if (run instanceof Programs.Missing(List<Key> pages)) {
                missing.addAll(pages);
            } else if (!needsMore && run instanceof Programs.Done done) {
                keep(member, done);
            }
        }
    }

    private Programs.Run runOne(Member member, Host host) {
        Operation operation = member.request.operation();
        boolean tells =
                has(Feature.COMMON_KEYS) && !operation.onlyReads() && UndeclaredKeys.scriptIn(operation) != null;
        named = tells ? Programs.named(member.request.key(), operation) : null;
        undeclared.clear();
        try {
            return Programs.run(member.request, this::load, member.times, host, member.effort);
        } catch (RuntimeException failure) {
            return new Programs.Done(Collections.emptyMap(), member.effort.replyTo(failure));
        }
    }

    private void keep(Member member, Programs.Done done) {
        if (growth.use() != DiskUse.GROWS && !member.request.operation().onlyReads()) {
            Growth own = Shrinking.judge(member.request, member.effort, done.changed(), this::known, null);
            growth =
                    own.use() == DiskUse.CONSUMES && !has(Feature.CONSUMER_ALLOWANCE) ? Growth.GROWS : growth.plus(own);
        }
        List<Notice> expired = findsExpired ? ExpiryEvents.of(done, this::known, member.times.nowMs()) : List.of();
        ClientReply reply = UndeclaredKeys.addTo(member.request, done.reply(), undeclared);
        results.add(new Result(reply, expired));
        resultBytes += reply.heapBytes();
        done.changed().forEach((key, object) -> {
            KvObject former = changes.put(key, object);
            resultBytes += object.aboutBytes() - (former == null ? 0L : former.aboutBytes());
        });
    }

    private @Nullable KvObject known(Key key) {
        KvObject changed = changes.get(key);
        return changed != null ? changed : locked.get(key);
    }

    private @Nullable KvObject load(Key key) {
        if (named != null && undeclared.size() < UndeclaredKeys.MAX_KEYS && UndeclaredKeys.isWorthTelling(key, named)) {
            undeclared.add(key);
        }
        KvObject object = known(key);
        boolean isPage = Orphans.pageOf(key) != null;
        if (object != null && isPage) {
            pages.put(key, object);
        }
        if (object != null || isPage) {
            return object;
        }
        if (missing.add(key)) {
            guesses.onKey();
        }
        return KvObject.ABSENT;
    }

    private boolean fits(long bytes, long expectedBytes) {
        wantedBytes = resultBytes + expectedBytes;
        return resultBytes + bytes <= memoryBytes;
    }

    @Override
    public void kill() {
        killed = current;
        members.forEach(member -> member.effort.interrupt(LongRun.KILLED));
    }
}
