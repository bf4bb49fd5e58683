package dev.kvorum.storage;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.storage.files.CommitFile;
import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.Starts.Trust;
import dev.kvorum.storage.files.StartsFile;
import java.io.IOException;
import java.util.Optional;

/**
 * The small files of an open volume: its owner, its count of starts, and the number of the last acknowledged batch.
 * Each change is durable on return. Safe for use from any thread.
 */
final class VolumeFiles implements AutoCloseable {

    private final StoreFiles names;
    private final CommitFile commit;
    private volatile Starts starts;

    private VolumeFiles(StoreFiles names, CommitFile commit, Starts starts) {
        this.names = names;
        this.commit = commit;
        this.starts = starts;
    }

    /**
     * Opens the files of a volume that was checked and whose start was counted. Afterwards all of them name the same
     * owner.
     *
     * @param starts the count, this start included, and the owner
     */
    static VolumeFiles open(StoreFiles names, Starts starts, CommitMark mark) throws IOException {
        Identity owner = starts.owner();
        if (!IdentityFile.read(names.identity()).equals(Optional.of(owner))) {
            IdentityFile.write(names.identity(), owner);
        }
        return new VolumeFiles(names, CommitFile.open(names.commit(), owner, mark), starts);
    }

    StoreFiles names() {
        return names;
    }

    CommitFile commit() {
        return commit;
    }

    Identity identity() {
        return starts.owner();
    }

    long boot() {
        return starts.boot();
    }

    /**
     * Gives the volume another node id. Two files are changed now, one after the other, the third at the next open. If
     * files disagree after a crash, the id that was given last counts; so the first write decides.
     */
    synchronized void become(NodeId node) throws IOException {
        if (!starts.owner().nodeId().equals(node)) {
            Identity changed = starts.owner().becoming(node);
            keep(new Starts(changed, starts.boot(), starts.trust()));
            IdentityFile.write(names.identity(), changed);
        }
    }

    synchronized void raiseFormat() throws IOException {
        if (IdentityFile.format(names.identity()) < IdentityFile.FORMAT) {
            IdentityFile.write(names.identity(), starts.owner(), IdentityFile.FORMAT);
        }
    }

    /** Records damage. From now on each open returns {@link Recovery.Amnesia}. */
    synchronized void note(Damage damage) throws IOException {
        DamageNote.write(names, damage);
        keep(new Starts(starts.owner(), starts.boot(), Trust.FORSAKEN));
    }

    private void keep(Starts changed) throws IOException {
        StartsFile.write(names.starts(), changed);
        starts = changed;
    }

    @Override
    public void close() {
        commit.close();
    }
}
