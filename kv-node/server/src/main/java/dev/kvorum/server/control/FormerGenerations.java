package dev.kvorum.server.control;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.node.Leftovers;
import dev.kvorum.core.rebalance.Strays;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.StoreNotes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of those generations of the authority in which this node took part before a recovery by force. They say
 * which shards the node holds, and stay on the disk until it has recorded how that differs from the new ring. All
 * methods block.
 */
final class FormerGenerations {

    private final NodeStorage store;
    private final long first;
    private final long present;

    FormerGenerations(AuthorityStart start) {
        this.store = start.store();
        this.first = start.kept().generation();
        this.present = start.generation();
    }

    Leftovers.Past read() throws IOException {
        List<AuthorityState> states = new ArrayList<>();
        for (long generation = first; generation < present; generation++) {
            GroupWrites.Found found =
                    GroupWrites.read(store.group((int) generation).read(), Configuration.NONE);
            AuthorityState state = found.state().read().state();
            if (state.isFounded()) {
                states.add(state);
            }
        }
        List<Note> strays = new StoreNotes(store).readAll(Note.STRAY);
        return new Leftovers.Past(states, strays.stream().map(Strays::slotsOf).toList());
    }

    /** Records the leftovers for the next process. After a crash in between, that process finds them again. */
    void replaceBy(Leftovers leftovers, Leftovers.Past past) throws IOException {
        if (!leftovers.gaps().isEmpty()) {
            store.oweMerge();
        }
        new StoreNotes(store).write(leftovers.notes(past));
        forget();
    }

    void forget() throws IOException {
        for (long generation = first; generation < present; generation++) {
            store.group((int) generation).clear();
        }
    }
}
