package dev.kvorum.server.node;

import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.authority.StoredState;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Raises the format of the volume before a state of the authority (the cluster's Raft group) is stored that may hold
 * ring changes. An older build would take such a state for damaged, and give the volume up.
 */
final class VolumeFormat {
    private final NodeStorage store;
    private boolean raised;

    VolumeFormat(NodeStorage store) {
        this.store = store;
    }

    /** Waits for the disk once, because no write of the authority may overtake this one. */
    void before(AuthorityGroupWrite write, AuthorityState applied) {
        if (!raised && stateAfter(write, applied).features().contains(Feature.RING_CHANGES)) {
            try {
                store.upkeep().raiseFormat();
                new FoundingDocument(store).raiseForm();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            raised = true;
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
