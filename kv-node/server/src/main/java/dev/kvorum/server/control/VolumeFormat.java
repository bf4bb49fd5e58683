package dev.kvorum.server.control;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.files.IdentityFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;

/**
 * Raises the volume's format number before the node stores what an older release would misread, so that the release
 * refuses to start. It would mistake a state of the authority with ring changes for damage, and discard the node's
 * data. It would neither replay staged writes nor finish an ingestion. And it would let everybody in.
 */
final class VolumeFormat {
    private final NodeStorage store;
    private int raisedTo;

    VolumeFormat(NodeStorage store) {
        this.store = store;
    }

    /** Raises the number for the state that this write stores. */
    void before(AuthorityGroupWrite write, AuthorityState applied) {
        if (raisedTo < IdentityFile.FORMAT) {
            before(stateAfter(write, applied).features());
        }
    }

    /**
     * Raises the number if these features need a higher one. In that case it blocks until the
     * number is on disk. Called before a state with them is stored, and before the lanes hear of it.
     */
    void before(Set<Feature> features) {
        if (features.contains(Feature.PRIVATE_BUCKETS)) {
            raiseTo(IdentityFile.PRIVATE_BUCKETS);
        } else if (features.contains(Feature.CHANGE_LOG)) {
            raiseTo(IdentityFile.CHANGE_LOG);
        } else if (features.contains(Feature.RENEWALS)) {
            raiseTo(IdentityFile.RENEWALS);
        } else if (features.contains(Feature.SHARDED_DATABASES)) {
            raiseTo(IdentityFile.SHARDED_DATABASES);
        } else if (features.contains(Feature.REPLY_ROOM)) {
            raiseTo(IdentityFile.LARGE_REPLIES);
        } else if (features.contains(Feature.CROSS_SLOT)) {
            raiseTo(IdentityFile.CROSS_SLOT);
        } else if (features.contains(Feature.EXTENDED_COMMANDS)) {
            raiseTo(IdentityFile.EXTENDED_COMMANDS);
        } else if (features.contains(Feature.CHUNKED_STRINGS)) {
            raiseTo(IdentityFile.CHUNKED_STRINGS);
        } else if (features.contains(Feature.PARTIAL_ROUNDS)) {
            raiseTo(IdentityFile.LARGE_DATA);
        } else if (features.contains(Feature.BUCKET_DELETION)) {
            raiseTo(IdentityFile.BUCKET_DELETION);
        } else if (features.contains(Feature.BACKUPS)) {
            raiseTo(IdentityFile.BACKUPS);
        } else if (features.contains(Feature.REDIS)) {
            raiseTo(IdentityFile.REDIS);
        } else if (features.contains(Feature.LEADERS)) {
            raiseTo(IdentityFile.LEADERS);
        } else if (features.contains(Feature.SECURITY)) {
            raiseTo(IdentityFile.SECURITY);
        } else if (features.contains(Feature.STREAMS)) {
            raiseTo(IdentityFile.STREAMS);
        } else if (features.contains(Feature.RING_CHANGES)) {
            raiseTo(IdentityFile.RING_CHANGES);
        }
    }

    private void raiseTo(int format) {
        if (raisedTo < format) {
            try {
                store.upkeep().raiseFormat(format);
                new FoundingDocument(store).raiseForm();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            raisedTo = format;
        }
    }

    private static AuthorityState stateAfter(AuthorityGroupWrite write, AuthorityState applied) {
        return write instanceof AuthorityGroupWrite.SnapshotWrite(var _, var mark, var whole)
                ? new StoredState(mark.index(), mark.position().term(), whole.sections())
                        .read()
                        .state()
                : applied;
    }
}
