package dev.kvorum.server.control;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Raises the volume's format number before the node first stores a state of the authority that may contain ring
 * changes. An older release then refuses to start. Otherwise it would mistake that state for damage, and discard the
 * node's data.
 */
final class VolumeFormat {
    private final NodeStorage store;
    private boolean raised;

    VolumeFormat(NodeStorage store) {
        this.store = store;
    }

    /**
     * Raises the volume's format number if this write of the authority's state is the first that older releases cannot
     * read. In that case it blocks until the number is on disk, so that the new state is never stored under the old
     * number.
     */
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
