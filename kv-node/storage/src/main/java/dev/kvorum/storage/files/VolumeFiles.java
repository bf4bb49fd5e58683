package dev.kvorum.storage.files;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.storage.files.Starts.Trust;
import java.io.IOException;
import java.util.Optional;

/**
 * The small files beside RocksDB in an open data directory. They hold the ids of node and volume, the count of starts,
 * and the last acknowledged commit number. Each change is durable on return. Safe for use from any thread.
 */
public final class VolumeFiles implements AutoCloseable {

    private final StoreFiles names;
    private final CommitFile commit;
    private volatile Starts starts;

    private VolumeFiles(StoreFiles names, CommitFile commit, Starts starts) {
        this.names = names;
        this.commit = commit;
        this.starts = starts;
    }

    /**
     * Opens the files {@code identity} and {@code commit}, and updates them to the ids in {@code starts}. The caller
     * has already checked the data directory and written the file {@code starts}.
     *
     * @param starts the ids of the node and its volume, and the count of starts including this one
     */
    public static VolumeFiles open(StoreFiles names, Starts starts, CommitMark mark) throws IOException {
        Identity owner = starts.owner();
        if (!IdentityFile.read(names.identity()).equals(Optional.of(owner))) {
            IdentityFile.write(names.identity(), owner);
        }
        return new VolumeFiles(names, CommitFile.open(names.commit(), owner, mark), starts);
    }

    public StoreFiles names() {
        return names;
    }

    public CommitFile commit() {
        return commit;
    }

    public Identity identity() {
        return starts.owner();
    }

    public long boot() {
        return starts.boot();
    }

    /**
     * Gives the volume another node id. The files {@code starts} and {@code identity} are changed now, in this order,
     * and {@code commit} at the next open. If they disagree after a crash, the newest id counts, so the change holds as
     * soon as the first file is written.
     */
    public synchronized void become(NodeId node) throws IOException {
        if (!starts.owner().nodeId().equals(node)) {
            Identity changed = starts.owner().becoming(node);
            keep(new Starts(changed, starts.boot(), starts.trust()));
            IdentityFile.write(names.identity(), changed);
        }
    }

    public synchronized void raiseFormat(int format) throws IOException {
        if (IdentityFile.format(names.identity()) < format) {
            IdentityFile.write(names.identity(), starts.owner(), format);
        }
    }

    /** Records damage. From now on each open reports lost data ({@code Recovery.Amnesia}). */
    public synchronized void note(Damage damage) throws IOException {
        try {
            DamageNote.write(names, damage);
        } catch (IOException failed) {
            // The flag in "starts" needs no space, and is enough. Only the description is lost.
            if (!DurableFiles.isNoSpace(failed, names.store())) {
                throw failed;
            }
        }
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
