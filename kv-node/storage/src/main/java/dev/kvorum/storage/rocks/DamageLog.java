package dev.kvorum.storage.rocks;

import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.VolumeFiles;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.rocksdb.RocksDBException;

/**
 * Collects the errors that reads and writes meet while the storage is open. Corruption is recorded in a file, because
 * the next open reads only a part of the data and may not come across it. An I/O error may be temporary, so it is kept
 * only in memory, and the next open tries the same files again.
 */
public final class DamageLog {

    private final VolumeFiles volume;
    private final AtomicReference<Optional<Damage>> damage = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<Throwable>> failure = new AtomicReference<>(Optional.empty());

    public DamageLog(VolumeFiles volume) {
        this.volume = volume;
    }

    /**
     * The first known damage to this node's stored data. Either this node found a corrupt file, or other nodes noticed
     * that it lacks writes which it once reported as synced.
     */
    public Optional<Damage> damage() {
        return damage.get();
    }

    /** The first read error that was not a corruption, such as an I/O error of the disk. */
    public Optional<Throwable> failure() {
        return failure.get();
    }

    /**
     * Records a failed read, as damage if RocksDB found corruption and otherwise as a temporary failure. In both cases
     * returns a description for the caller of the read.
     */
    public Damage met(RocksDBException failed) {
        Damage met = RocksErrors.damage(failed);
        if (RocksErrors.isCorruption(failed)) {
            meet(met);
        } else {
            failure.compareAndSet(Optional.empty(), Optional.of(failed));
        }
        return met;
    }

    /**
     * Records damage if a write failed because of corruption: when a compaction finds some, RocksDB reports it by
     * failing the next write. Other write errors are ignored here, because the committer keeps track of them.
     */
    public void metWhileWriting(RocksDBException failed) {
        if (RocksErrors.isCorruption(failed)) {
            meet(RocksErrors.damage(failed));
        }
    }

    /** Records damage that a reader has found. */
    public void meet(Damage met) {
        if (damage.compareAndSet(Optional.empty(), Optional.of(met))) {
            write(met);
        }
    }

    /** Records that other nodes have found this node's data to be incomplete or an old copy. Durable on return. */
    public void heard(Damage heard) throws IOException {
        damage.compareAndSet(Optional.empty(), Optional.of(heard));
        volume.note(heard);
    }

    private void write(Damage met) {
        try {
            volume.note(met);
        } catch (IOException notNoted) {
            // The damage could not be recorded on disk. This process still stops serving, but a restart forgets it.
            damage.set(Optional.of(new Damage(met.file(), met.what() + "; not noted: " + notNoted)));
        }
    }
}
