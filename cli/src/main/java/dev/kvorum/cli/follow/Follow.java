package dev.kvorum.cli.follow;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.Census;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Import;
import dev.kvorum.cli.transfer.Tally;
import dev.kvorum.cli.value.Location;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Copies all keys in a pass, and then each key that changes, until the cut-over. Redis tells only the names of changed
 * keys, so each is read again, in every database. Whenever changes may have been missed, a new pass begins.
 */
public final class Follow implements AutoCloseable {

    private static final int MAX_BACKLOG_BYTES = 32 << 20;
    private static final int BATCH_KEYS = 1_000;
    private static final int MAX_LARGE_JOBS = 1_000;
    private static final int REST_MS = 50;
    private static final int MAX_FEED_ATTEMPTS = 10;
    private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();

    private final RedisSource redis;
    private final Bucket bucket;
    private final Tally tally;
    private final Consumer<Status> watcher;
    private final Silence silence = new Silence(System.nanoTime());
    private final Backlog backlog = new Backlog(MAX_BACKLOG_BYTES, silence::onAnnouncement);
    private final Failures failures;
    private final LargeKeys largeKeys;
    private final Copier copier;
    private final Functions functions;
    private final List<Feed> feeds = new ArrayList<>();
    private final Set<Integer> databases = new TreeSet<>();
    private final Set<String> told = new TreeSet<>();
    private SilentChanges silent = new SilentChanges("", "", "");
    private volatile String identity = "";
    private Census census = new Census(new TreeMap<>());
    private Phase phase = Phase.COPYING;
    private boolean knowsForeignKeys;
    private boolean keeps;
    private boolean trustsNotifications;
    private boolean hasWarned;
    private long passNs = System.nanoTime();
    private long lookedNs;
    private long nextLookNs;
    private long copied;
    private long total;
    private long problemsBesideKeys;

    /** What it is doing. */
    public enum Phase {
        /** A pass is under way. */
        COPYING,
        FOLLOWING,
        /** The cut-over was asked for. */
        FINISHING
    }

    /**
     * How far it has come.
     *
     * @param copied the keys that the pass has reached, of about {@code total}
     * @param behind the age of the oldest change that may be missing in the bucket
     * @param waiting the keys that have changed or are large, and are not yet copied
     * @param failing the keys whose last copy has failed
     */
    public record Status(Phase phase, long copied, long total, Duration behind, long waiting, long failing) {}

    /** The watcher is called often, on the thread that runs it. */
    public Follow(RedisSource redis, Bucket bucket, Tally tally, Consumer<Status> watcher) {
        this.redis = redis;
        this.bucket = bucket;
        this.tally = tally;
        this.watcher = watcher;
        this.failures = new Failures(tally::note);
        this.largeKeys = new LargeKeys(failures, this::isStillFollowed);
        this.copier = new Copier(redis, bucket, backlog, largeKeys, failures);
        this.functions = new Functions(bucket);
    }

    /** Also deletes the keys and functions that the bucket had before and that Redis lacks. */
    public void prune() {
        knowsForeignKeys = true;
        functions.prune();
    }

    /** The keys that the bucket had before are wanted. */
    public void keep() {
        keeps = true;
    }

    /** Takes the user's word that notifications cover all types, where Redis hides their setting. */
    public void trustNotifications() {
        trustsNotifications = true;
    }

    /** Sets how long Redis must go unwritten at the cut-over, which otherwise depends on its pauses so far. */
    public void quietFor(Duration length) {
        silence.fix(length);
    }

    /** Returns when the cut-over is due, Redis no longer changes, and all that can be copied is. */
    public void until(BooleanSupplier isCutOverDue) {
        redis.fitTo(bucket.databases());
        bucket.clockProblem(redis).ifPresent(problem -> {
            throw new TransferException(problem);
        });
        // What will be missing at the end should be known long before the writers are stopped.
        copyBesideKeys();
        SilentChanges.blindSpot(redis).ifPresent(tally::note);
        largeKeys.start(redis, bucket);
        pass();
        boolean isDue = false;
        boolean isDone = false;
        while (!isDone) {
            if (backlog.needsPass()) {
                pass();
                continue;
            }
            isDue = isDue || isCutOverDue.getAsBoolean();
            if (isDue) {
                isDone = finish();
            } else {
                keepUp();
            }
        }
        conclude();
    }

    private void awaitLargeKeys() {
        await(() -> largeKeys.size() == 0);
    }

    /** Returns when the backlog has all changes until so long after now, or a pass is needed. */
    private void awaitFeeds(long moreNs) {
        report();
        long untilNs = System.nanoTime() + moreNs;
        await(() -> heardUntilNs() > untilNs || backlog.needsPass());
    }

    private void await(BooleanSupplier isReached) {
        while (!isReached.getAsBoolean()) {
            report();
            Session.pause(REST_MS);
        }
    }

    private void pass() {
        phase = Phase.COPYING;
        copied = 0;
        listen();
        if (!trustsNotifications && feeds.stream().anyMatch(Feed::hasHiddenSetting)) {
            tellOnce("Redis hides notify-keyspace-events, so the cut-over compares all keys, which takes as long as"
                    + " --verify. If that setting has EA or KA, --trust-notifications saves this time");
        }
        passNs = System.nanoTime();
        lookedNs = passNs;
        // The sweep cannot see a key that a round has read and not yet written.
        largeKeys.repeatAll(passNs);
        silent = SilentChanges.of(redis);
        sweep();
        for (int number : databases()) {
            for (Database part : redis.databases(number)) {
                walk(part);
            }
        }
    }

    /** Opens the feeds again, which also finds the present masters. */
    private void listen() {
        for (int attempts = 1; ; attempts++) {
            feeds.forEach(Feed::close);
            feeds.clear();
            backlog.beginPass().ifPresent(reason -> tally.note(reason + ", so all keys are copied again"));
            String present = redis.identity();
            // This waits for a Redis that is still loading its keys.
            redis.masters().forEach(master -> master.ask("PING"));
            try {
                for (Session master : redis.masters()) {
                    feeds.add(Feed.open(master, redis::isCopied, backlog));
                }
                // A restart after this count breaks a feed, and so ends the pass.
                count(redis.census());
                identity = present;
                return;
            } catch (IOException e) {
                if (attempts == MAX_FEED_ATTEMPTS) {
                    throw new TransferException("Redis is unavailable: " + e.getMessage());
                }
                Session.pause(attempts * 200L);
            }
        }
    }

    private void count(Census present) {
        present.lossSince(census).ifPresent(loss -> {
            // A pass would delete what may now be the only copy.
            throw new TransferException(loss + "; the bucket keeps what was copied");
        });
        census = present;
        total = present.keys();
    }

    /** Demands a pass if Redis is no longer what the last pass began with. Any thread may ask, with its own source. */
    private boolean isStillFollowed(RedisSource source) {
        boolean isSame = source.identity().equals(identity);
        if (!isSame) {
            backlog.demandPass("Redis has restarted or moved slots");
        }
        return isSame;
    }

    /** The first time, it notes the keys that only the bucket has. Later it deletes all others that Redis lacks. */
    private void sweep() {
        ForeignKeys foreign = new ForeignKeys();
        for (int number = 0; number < redis.room() && !isSweepObsolete(); number++) {
            sweep(number, foreign);
        }
        if (!knowsForeignKeys) {
            copier.spare(foreign);
            knowsForeignKeys = true;
        }
    }

    private void sweep(int number, ForeignKeys foreign) {
        String cursor = Database.START;
        do {
            Database.Page page = bucket.database(number).page(cursor);
            List<byte[]> lacking = redis.lacking(number, page.keys());
            if (!page.keys().isEmpty()) {
                databases.add(number);
            }
            if (knowsForeignKeys) {
                copier.copy(number, lacking, passNs);
                drainOld();
            } else {
                lacking.forEach(key -> foreign.add(new Location(number, key)));
            }
            report();
            cursor = page.next();
        } while (!cursor.equals(Database.START) && !isSweepObsolete());
    }

    /** Nothing is deleted while a pass is demanded, and that pass sweeps again. Foreign keys are noted only once. */
    private boolean isSweepObsolete() {
        return knowsForeignKeys && backlog.needsPass();
    }

    private void walk(Database part) {
        String cursor = Database.START;
        while (!backlog.needsPass()) {
            Database.Page page = part.page(cursor);
            copier.copy(part.number(), page.keys(), passNs);
            copied += page.keys().size();
            drainOld();
            while (largeKeys.size() > MAX_LARGE_JOBS) {
                drainOld();
                Session.pause(REST_MS);
            }
            cursor = page.next();
            if (cursor.equals(Database.START)) {
                return;
            }
        }
    }

    private void drainOld() {
        long startNs = System.nanoTime();
        if (backlog.interruptsPass(startNs)) {
            drain();
            backlog.interrupted(startNs, System.nanoTime());
        }
        report();
    }

    /** Copies the keys that have changed by now. */
    private void drain() {
        if (backlog.size() > 0) {
            bucket.betweenSteps(this::drainBatches);
        }
    }

    private void drainBatches() {
        for (int left = backlog.size(); left > 0; left -= BATCH_KEYS) {
            long sinceNs = backlog.oldestNs(System.nanoTime());
            List<byte[]> keys = backlog.take(BATCH_KEYS);
            // The list is made after the change, so it has the change's database.
            for (int number : databases()) {
                copier.copy(number, keys, sinceNs);
            }
        }
    }

    /** Each database that has had keys on either side. */
    private List<Integer> databases() {
        databases.addAll(redis.sizes().keySet());
        return List.copyOf(databases);
    }

    private void keepUp() {
        drain();
        if (System.nanoTime() >= nextLookNs) {
            look();
        }
        // The pass lasts until each large key has been copied once.
        if (phase == Phase.COPYING && largeKeys.oldestNs(System.nanoTime()) > passNs) {
            phase = Phase.FOLLOWING;
        }
        report();
        Session.pause(REST_MS);
    }

    /** Looks for what the feeds do not hear of. */
    private void look() {
        long startNs = System.nanoTime();
        SilentChanges now = SilentChanges.of(redis);
        feeds.forEach(Feed::check);
        Census present = redis.census();
        if (!isStillFollowed(redis)) {
            return;
        }
        count(present);
        if (!now.inDatabases().equals(silent.inDatabases())) {
            backlog.demandPass("a database was flushed or swapped");
        } else if (!now.inStreams().equals(silent.inStreams())) {
            copyAllStreams();
        } else if (!now.inGroups().equals(silent.inGroups())) {
            copier.streamsWithGroups().ifPresentOrElse(this::copy, this::copyAllStreams);
        }
        silent = now;
        lookedNs = startNs;
        nextLookNs = System.nanoTime() + Math.max(SECOND_NS / 2, System.nanoTime() - startNs);
    }

    private void copyAllStreams() {
        for (int number : databases()) {
            for (Database part : redis.databases(number)) {
                part.eachPage(
                        keys -> {
                            copier.copy(number, keys, lookedNs);
                            drainOld();
                        },
                        "TYPE",
                        "stream");
            }
        }
    }

    private void copy(List<Location> locations) {
        locations.stream()
                .collect(Collectors.groupingBy(
                        Location::database, Collectors.mapping(Location::key, Collectors.toList())))
                .forEach((number, keys) -> {
                    for (int from = 0; from < keys.size(); from += BATCH_KEYS) {
                        copier.copy(number, keys.subList(from, Math.min(keys.size(), from + BATCH_KEYS)), lookedNs);
                    }
                });
    }

    /** Copies all that has changed by now. True if Redis then goes unwritten for long enough. */
    private boolean finish() {
        phase = Phase.FINISHING;
        catchUp();
        Writers writers = new Writers(redis, feeds, this::tellOnce);
        long startNs = System.nanoTime();
        silence.begin(startNs);
        tellOnce("the import ends once Redis has not been written for "
                + silence.needed(startNs).toSeconds() + " s");
        do {
            if (!isQuietForASecond(writers)) {
                return false;
            }
        } while (!silence.isLongEnough(System.nanoTime() + SECOND_NS));
        if (mayHaveMissedWrites() || SilentChanges.blindSpot(redis).isPresent()) {
            compareAll();
        }
        problemsBesideKeys = copyBesideKeys();
        // The last second comes after all that may take long.
        return isQuietForASecond(writers);
    }

    private void catchUp() {
        long startNs = System.nanoTime();
        report();
        largeKeys.hurry();
        look();
        copy(failures.keys());
        drainUntil(() -> heardUntilNs() > startNs);
        long heardNs = System.nanoTime();
        drainUntil(() -> oldestNs() > heardNs);
    }

    private boolean isQuietForASecond(Writers writers) {
        awaitLargeKeys();
        Optional<String> evidence = writers.notice(
                () -> awaitFeeds(SECOND_NS), () -> copier.firstChange(writers.isEvicting(), this::copyNews), databases);
        // An expiry can begin a round at any time, and a round that is cut off leaves its key to expire.
        awaitLargeKeys();
        if (evidence.isPresent()) {
            silence.onWrite(System.nanoTime());
            if (!hasWarned) {
                hasWarned = true;
                tally.note("Redis is still being written (" + evidence.get() + "); stop all writers");
            }
        }
        return evidence.isEmpty() && isStillFollowed(redis) && !backlog.needsPass();
    }

    private void copyNews() {
        look();
        awaitLargeKeys();
        awaitFeeds(0);
        drain();
    }

    /** Even the user's word does not count for a master that has never sent a notification of a write. */
    private boolean mayHaveMissedWrites() {
        return feeds.stream()
                .anyMatch(feed -> feed.hasHiddenSetting() && !(trustsNotifications && feed.hasHeardOfWrite()));
    }

    private void compareAll() {
        for (int number : databases()) {
            bucket.database(number).eachPage(keys -> requireSame(number, redis.lacking(number, keys)));
            redis.databases(number).forEach(part -> part.eachPage(keys -> requireSame(number, keys)));
        }
    }

    /** A key may differ because it has changed just now, but then it is announced. */
    private void requireSame(int number, List<byte[]> keys) {
        report();
        if (keys.isEmpty()
                || backlog.needsPass()
                || copier.difference(number, keys).isEmpty()) {
            return;
        }
        awaitFeeds(0);
        Optional<String> difference = copier.difference(
                number, keys.stream().filter(key -> !backlog.contains(key)).toList());
        if (difference.isPresent() && !backlog.needsPass()) {
            throw mayHaveMissedWrites()
                    ? Feed.unannounced(" (" + difference.get() + ")")
                    : new TransferException("Redis has changed without announcing it (" + difference.get()
                            + "), as by SWAPDB or a flush; " + FormerKeys.remedy(keeps));
        }
    }

    private void drainUntil(BooleanSupplier isReached) {
        for (drain(); !isReached.getAsBoolean() && !backlog.needsPass(); drain()) {
            report();
            Session.pause(REST_MS);
        }
    }

    private void conclude() {
        tally.add(0, 0, problemsBesideKeys);
        failures.messages().forEach(tally::problem);
        tally.add(Math.max(0, redis.census().keys() - failures.size()), 0, 0);
        if (copier.spared() > 0) {
            tally.note(
                    copier.spared() + " keys that the bucket had before are not in Redis; --prune deletes such keys");
        }
    }

    /** Returns the number of problems. */
    private long copyBesideKeys() {
        Tally own = new Tally(this::tellOnce, _ -> {});
        Import loader = new Import(bucket, null, own);
        redis.libraries().ifPresent(libraries -> functions.copy(libraries, loader));
        redis.tellWhatStays(loader);
        if (redis.masters().stream().anyMatch(Follow::isCutOffReplica)) {
            own.problem("Redis is a replica without a link to its master, so it may lack changes; name the master");
        }
        return own.problems();
    }

    private void tellOnce(String message) {
        if (told.add(message)) {
            tally.note(message);
        }
    }

    private static boolean isCutOffReplica(Session server) {
        return server.ask("INFO", "replication").line("master_link_status").equals("down");
    }

    private long heardUntilNs() {
        return feeds.stream().mapToLong(Feed::heardUntilNs).min().orElse(passNs);
    }

    private long oldestNs() {
        return largeKeys.oldestNs(backlog.oldestNs(System.nanoTime()));
    }

    private void report() {
        long oldestNs = phase == Phase.COPYING ? passNs : Math.min(oldestNs(), Math.min(heardUntilNs(), lookedNs));
        watcher.accept(new Status(
                phase,
                copied,
                total,
                Duration.ofNanos(System.nanoTime() - oldestNs),
                (long) backlog.size() + largeKeys.size(),
                failures.size()));
    }

    @Override
    public void close() {
        feeds.forEach(Feed::close);
        largeKeys.close();
    }
}
