package dev.kvorum.storage;

import dev.kvorum.storage.commit.DiskSpace;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.CommitFile;
import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Completeness;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.DamageNote;
import dev.kvorum.storage.files.DirectoryLock;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.Owners;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StartsFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.files.VolumeFiles;
import dev.kvorum.storage.files.Witnesses;
import dev.kvorum.storage.recovery.Arrival;
import dev.kvorum.storage.recovery.ArrivalRecord;
import dev.kvorum.storage.recovery.Inspection;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.recovery.StoreMaking;
import dev.kvorum.storage.rocks.CompactionRoom;
import dev.kvorum.storage.rocks.DamageLog;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.NativeHandles;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksSink;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Opens a data directory: takes the lock, checks the files, and returns either the open storage or the reason why it
 * cannot be used. All checks are read-only, also those of the database, and come before anything is opened for writing.
 * So if data were lost, the files stay as they were, and a person can still find the cause.
 */
final class Opening {

    private final StorageConfig config;
    private final StoreFiles files;
    private final Passage passage;
    private final StoreMaking making;

    Opening(StorageConfig config) {
        this(config, Passage.FREE);
    }

    Opening(StorageConfig config, Passage passage) {
        this.config = config;
        this.files = new StoreFiles(config.dataDir().toAbsolutePath());
        this.passage = passage;
        this.making = new StoreMaking(config, files, passage);
    }

    Recovery open() throws IOException {
        return locked(lock -> DurableFiles.exists(files.store()) ? openExisting(lock) : openEmpty(lock));
    }

    /** Replaces a store in which {@link #open} has found lost or damaged data by an empty one. */
    Recovery openAnew(Recovery.Amnesia verdict) throws IOException {
        return locked(lock -> renew(lock, verdict));
    }

    /** Replaces the store of a retired node by an empty store with a new node id. */
    Recovery openAsNewNode(Identity retired) throws IOException {
        return locked(lock -> {
            if (!readOwners().told(config.name()).equals(Optional.of(retired))) {
                return new Recovery.Refused(
                        "the data directory " + files.dataDir() + " has changed while it was opened; restart the node");
            }
            Identity identity = Identity.mint(config.name());
            making.replaceBy(making.make(identity, Optional.empty()));
            return openMade(lock, identity);
        });
    }

    @FunctionalInterface
    private interface Work {
        Recovery with(DirectoryLock lock) throws IOException, RocksDBException;
    }

    /** Runs the work under the lock of the data directory. Releases the lock unless a storage was opened. */
    private Recovery locked(Work work) throws IOException {
        Optional<DirectoryLock> lock;
        try {
            Files.createDirectories(files.dataDir());
            lock = DirectoryLock.take(files.lock());
        } catch (IOException failure) {
            return unavailable(failure);
        }
        if (lock.isEmpty()) {
            return new Recovery.Refused("the data directory " + files.dataDir() + " is in use by another process");
        }
        boolean kept = false;
        try {
            Recovery verdict = inKnownFormat(lock.get(), work);
            kept = holdsStorage(verdict);
            return verdict;
        } catch (IOException | RocksDBException failure) {
            return unavailable(failure);
        } finally {
            if (!kept) {
                lock.get().close();
            }
        }
    }

    private Recovery inKnownFormat(DirectoryLock lock, Work work) throws IOException, RocksDBException {
        Optional<Recovery> refused = refuseNewerFormat();
        if (refused.isPresent()) {
            return refused.get();
        }
        making.resume();
        return work.with(lock);
    }

    /**
     * Refuses a store whose format is newer than this release. Must come before anything else is read, because only the
     * number of the format means the same in every format.
     */
    private Optional<Recovery> refuseNewerFormat() throws IOException {
        int format = Math.max(IdentityFile.format(files.identity()), IdentityFile.format(files.successorIdentity()));
        return format <= IdentityFile.FORMAT
                ? Optional.empty()
                : Optional.of(
                        newer("it has format " + format + ", the newest one known here is " + IdentityFile.FORMAT));
    }

    private Recovery newer(String what) {
        return new Recovery.Refused("the data directory " + files.dataDir()
                + " was written by a newer release, and is left" + " as it is: " + what + "; run that release again");
    }

    private Recovery unavailable(Exception failure) {
        return new Recovery.Unavailable(files.dataDir() + " cannot be used now: " + failure);
    }

    private static boolean holdsStorage(Recovery verdict) {
        return switch (verdict) {
            case Recovery.Fresh _, Recovery.Clean _, Recovery.AfterKernelRestart _ -> true;
            case Recovery.Amnesia _, Recovery.Refused _, Recovery.Unavailable _ -> false;
        };
    }

    // ---- an empty store -----------------------------------------------------------------------------------------

    private Recovery openEmpty(DirectoryLock lock) throws IOException, RocksDBException {
        Optional<String> stranger = files.stranger();
        if (stranger.isPresent()) {
            return new Recovery.Refused("the data directory " + files.dataDir() + " holds \"" + stranger.get()
                    + "\" and no store; give the node an empty directory, or the one it had");
        }
        Identity identity = Identity.mint(config.name());
        DurableFiles.move(making.make(identity, Optional.empty()).store(), files.store());
        passage.passed(Passage.Step.STORE_IN_PLACE);
        return openMade(lock, identity);
    }

    private Recovery renew(DirectoryLock lock, Recovery.Amnesia verdict) throws IOException, RocksDBException {
        Optional<Identity> told = readOwners().told(config.name());
        if (!DurableFiles.exists(files.store()) || !told.equals(verdict.identity())) {
            return new Recovery.Refused("the data directory " + files.dataDir()
                    + " has changed since it was found damaged (" + verdict.damage() + "); restart the node");
        }
        making.renew(config.name(), told);
        return openMade(lock, IdentityFile.read(files.identity()).orElseThrow());
    }

    private Recovery openMade(DirectoryLock lock, Identity identity) throws IOException, RocksDBException {
        CommitMark nothing = new CommitMark(0, 0, cache(), Completeness.COMPLETE, 1);
        return new Recovery.Fresh(openForWriting(lock, Starts.none(identity), nothing, LogReplay.VERIFIED));
    }

    private PageCache cache() {
        return config.pageCache().of(files.dataDir());
    }

    // ---- an existing store --------------------------------------------------------------------------------------

    private Owners readOwners() throws IOException {
        return new Owners(
                IdentityFile.read(files.identity()),
                CommitFile.read(files.commit()).map(CommitFile.Content::owner),
                StartsFile.read(files.starts()).map(Starts::owner));
    }

    private Recovery openExisting(DirectoryLock lock) throws IOException, RocksDBException {
        Owners owners = readOwners();
        Optional<String> otherName = owners.otherName(config.name());
        if (otherName.isPresent()) {
            return new Recovery.Refused("the data directory " + files.dataDir() + " belongs to node \""
                    + otherName.get() + "\", but this node is configured as \"" + config.name() + '"');
        }
        Optional<Identity> told = owners.told(config.name());
        Optional<Damage> flaw = owners.flaw(told);
        return flaw.isPresent() ? new Recovery.Amnesia(flaw.get(), told) : judge(lock, told.orElseThrow());
    }

    private Recovery judge(DirectoryLock lock, Identity owner) throws IOException, RocksDBException {
        Starts read = StartsFile.read(files.starts()).orElseThrow();
        Starts starts = new Starts(owner, read.boot(), read.trust());
        CommitMark mark = CommitFile.read(files.commit()).orElseThrow().mark();
        Optional<Damage> noted = DamageNote.read(files, starts);
        if (noted.isPresent()) {
            return new Recovery.Amnesia(noted.get(), Optional.of(owner));
        }
        PageCache cache = cache();
        Inspection inspection = new Inspection(config, files, starts, mark, cache);
        try {
            return switch (inspection.look()) {
                case Inspection.Finding.Unsound(Damage damage) -> new Recovery.Amnesia(damage, Optional.of(owner));
                case Inspection.Finding.Sound sound -> openSound(lock, starts, sound, mark.synced(), cache);
            };
        } catch (RocksDBException failure) {
            return switch (RocksErrors.meaning(failure)) {
                case DAMAGE -> new Recovery.Amnesia(inspection.locate(failure), Optional.of(owner));
                case UNKNOWN_FORMAT -> newer("RocksDB says " + failure.getMessage());
                case UNAVAILABLE -> unavailable(failure);
            };
        }
    }

    private Recovery openSound(
            DirectoryLock lock, Starts starts, Inspection.Finding.Sound found, long synced, PageCache cache)
            throws IOException, RocksDBException {
        long reached = found.reached();
        // Opening for writing makes RocksDB flush the replayed logs into synced table files. So all batches found count
        // as both acknowledged and synced.
        CommitMark start = new CommitMark(reached, reached, cache, found.completeness(), starts.boot() + 1);
        NodeStorage storage = openForWriting(lock, starts, start, found.replay());
        recoverImports(storage);
        return switch (found.completeness()) {
            case COMPLETE -> new Recovery.Clean(storage);
            case OWES_MERGE -> new Recovery.AfterKernelRestart(storage, reached, synced);
        };
    }

    private static void recoverImports(NodeStorage storage) throws IOException, RocksDBException {
        try {
            storage.transfers().recover(slots -> storage.tree().rehash(slots).isPresent());
        } catch (IOException | RocksDBException failed) {
            storage.close();
            throw failed;
        }
    }

    /**
     * Opens the checked store for writing, after it has durably counted this start of the node.
     *
     * @param before how often the node has started on this store, without this time
     */
    private NodeStorage openForWriting(DirectoryLock lock, Starts before, CommitMark start, LogReplay replay)
            throws IOException, RocksDBException {
        DiskSpace space = new DiskSpace(
                files.store(), config.reserve().bytes(), config.reserve().perMille());
        if (space.freeBytes() < DurableFiles.LAST_BYTES) {
            // Each attempt would count a start, and leave half-written files.
            throw new IOException(DurableFiles.NO_SPACE);
        }
        Starts starts = countStart(before);
        CompactionRoom room = new CompactionRoom(
                space.reserveBytes(), space.freeBytes(), config.memory().memtableBytes());
        RocksOptions options = new RocksOptions(config.memory(), replay, room.sizes());
        options.limitBy(room);
        NativeHandles opened = new NativeHandles();
        RocksStore store = opened.own(RocksStore.open(files.rocksdb(), options));
        try {
            passage.passed(Passage.Step.DATABASE_OPENED);
            VolumeFiles volume = opened.own(VolumeFiles.open(files, starts, start));
            passage.passed(Passage.Step.MARK_WRITTEN);
            DamageLog damages = new DamageLog(volume);
            RocksSink sink = opened.own(new RocksSink(store, volume, damages, kept(store), room));
            OpenStore open = new OpenStore(lock, store, volume, sink, damages, space);
            Arrival arrival = ArrivalRecord.read(store.get(Family.META, RocksStore.arrivalKey()));
            return new NodeStorage(config, open, arrival, passage);
        } catch (IOException | RocksDBException failed) {
            opened.close();
            throw failed;
        }
    }

    private Starts countStart(Starts before) throws IOException {
        Starts starts = before.after(before.boot());
        StartsFile.write(files.starts(), starts);
        passage.passed(Passage.Step.START_COUNTED);
        return starts;
    }

    private static Witnesses kept(RocksStore store) throws RocksDBException {
        Witnesses witnesses = new Witnesses();
        store.each(Family.META, Witnesses.firstKey(), Witnesses.behindLastKey(), at -> {
            witnesses.load(at.key(), at.value());
            return true;
        });
        return witnesses;
    }
}
