package dev.kvorum.core.authority;

import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StateForm.Snapshot;
import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.step.Invariants;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the replicated state to this node's disk, and holds both the newest applied state and the newest durable one.
 * Only one write is under way at a time; the next one includes everything that was applied meanwhile.
 */
final class Keeper {

    private Snapshot newest;
    private Snapshot durable;
    private StoredState stored;
    private long opId;
    private @Nullable StoreBatch underWay;
    private Snapshot leadsTo;

    Keeper(StoredState stored) {
        this.stored = stored;
        this.durable = stored.read();
        this.newest = durable;
        this.leadsTo = durable;
    }

    /** The newest applied state, which may not be durable yet. */
    Snapshot newest() {
        return newest;
    }

    /** The newest state that is on disk, and so would survive a restart. */
    Snapshot durable() {
        return durable;
    }

    void become(Snapshot next, Consumer<? super AuthorityEffect> out) {
        newest = next;
        storeNext(out);
    }

    /**
     * Called when the disk write with the id {@code answered} has finished. Returns true if that is the write in
     * progress, in which case {@link #durable} has advanced.
     */
    boolean onStored(long answered, Consumer<? super AuthorityEffect> out) {
        StoreBatch done = underWay;
        if (done == null || answered != opId) {
            return false;
        }
        stored = stored.with(done);
        durable = leadsTo;
        underWay = null;
        storeNext(out);
        return true;
    }

    private void storeNext(Consumer<? super AuthorityEffect> out) {
        if (underWay != null || newest.index() == durable.index()) {
            return;
        }
        Invariants.check(
                newest.index() >= durable.index(),
                "the applied index went back from %s to %s",
                durable.index(),
                newest.index());
        underWay = StateForm.batch(stored, durable.state(), newest);
        leadsTo = newest;
        out.accept(new AuthorityEffect.Store(++opId, underWay));
    }
}
