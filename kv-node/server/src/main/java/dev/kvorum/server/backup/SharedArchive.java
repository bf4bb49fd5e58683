package dev.kvorum.server.backup;

import dev.kvorum.backup.Archive;
import dev.kvorum.backup.Chain;
import dev.kvorum.backup.FinishedAttempts;
import dev.kvorum.backup.LoggedPoint;
import dev.kvorum.backup.MergedLog;
import dev.kvorum.backup.Pacing;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The store as the tasks of one job share it, with the chains that they have opened. The last user closes it. */
final class SharedArchive implements AutoCloseable {
    private final Supplier<Archive> opening;
    private final AtomicInteger users = new AtomicInteger(1);
    private final Queue<Chain> idle = new ConcurrentLinkedQueue<>();
    private @Nullable Archive archive;
    private @Nullable Manifest manifest;
    private @Nullable FinishedAttempts finished;
    private int listedForCut;
    private @Nullable LoggedPoint point;
    private @Nullable MergedLog log;

    SharedArchive(Supplier<Archive> opening) {
        this.opening = opening;
    }

    /** Adds a user, who must call {@link #close}. Unlike the other methods, it never blocks. */
    SharedArchive share() {
        users.incrementAndGet();
        return this;
    }

    synchronized Archive archive() {
        if (archive == null) {
            archive = opening.get();
        }
        return archive;
    }

    /** The manifest of the one backup that the job reads, with the buckets of its point if it has one. */
    synchronized Manifest manifest(RestoreSource source, Pacing pacing) {
        if (manifest == null) {
            point = source.point() == null ? null : archive().point(source.backup(), source.point(), pacing);
            manifest = point == null ? archive().manifest(source.backup()) : point.manifest();
        }
        return manifest;
    }

    /** The log that all ranges of the job share, which all want the same keys; null without a point. */
    synchronized @Nullable MergedLog log(RestoreSource source, SlotRange slots, Predicate<Key> keys, Pacing pacing) {
        manifest(source, pacing);
        if (log == null && point != null) {
            log = archive().merged(point, List.of(slots), keys);
        }
        return log;
    }

    /** What the job had uploaded before the joint cut with this number. All its ranges share one listing. */
    synchronized FinishedAttempts finishedBefore(BackupRef backup, int jointCut) {
        if (finished == null || listedForCut < jointCut) {
            finished = archive().finishedAttempts(backup);
            listedForCut = jointCut;
        }
        return finished;
    }

    /** Lends a chain that no other thread uses. All ranges of a job name the same backup. */
    <T> T withChain(@Nullable BackupRef backup, Function<Chain, T> work) {
        Chain chain = idle.poll();
        if (chain == null) {
            chain = archive().chain(backup);
        }
        try {
            return work.apply(chain);
        } finally {
            idle.add(chain);
        }
    }

    @Override
    public void close() {
        if (users.decrementAndGet() == 0) {
            release();
        }
    }

    private synchronized void release() {
        idle.forEach(Chain::close);
        if (log != null) {
            log.close();
        }
        if (archive != null) {
            archive.close();
        }
    }
}
