package dev.kvorum.server.volume;

import dev.kvorum.server.control.ProcessEnd;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.files.Damage;
import java.util.Optional;

/**
 * A failure of the store that forces the process to exit, and whether the restarted node keeps its data. The data are
 * given up only if they are proven to be damaged. After any other failure the restarted node opens them again, and
 * waits while the disk does not answer.
 *
 * @param why a sentence for the log
 */
public record StoreTrouble(String why, Next next) {

    /** Whether the node starts with an empty store or with its present data after the restart. */
    enum Next {
        /** The node restarts with an empty store, because the present one has returned corrupt data. */
        NEW_VOLUME,
        /** The node restarts with its present store, which is checked again when it is opened. */
        SAME_VOLUME
    }

    /** What is wrong with the store; empty when nothing is. */
    public static Optional<StoreTrouble> of(NodeStorage store) {
        return of(store.damage(), store.broken());
    }

    static Optional<StoreTrouble> of(Optional<Damage> damage, Optional<Throwable> failure) {
        return damage.map(met -> new StoreTrouble(met.toString(), Next.NEW_VOLUME))
                .or(() ->
                        failure.map(met -> new StoreTrouble("the disk failed: " + met.getMessage(), Next.SAME_VOLUME)));
    }

    /**
     * Ends the process. A damaged store is first marked as unusable, so that the restarted node does not use it again.
     */
    public void end(ProcessEnd processEnd) {
        switch (next) {
            case NEW_VOLUME -> processEnd.forsake(why);
            case SAME_VOLUME -> processEnd.leave(why);
        }
    }
}
