package dev.kvorum.server.node;

import dev.kvorum.storage.Damage;
import dev.kvorum.storage.NodeStorage;
import java.util.Optional;

/**
 * Why a node cannot go on with its store, and on which volume the next process starts. The volume is given up only if
 * damage is proven. After any other failure the next process opens it again, and waits while the disk does not answer.
 *
 * @param why a sentence for the log
 */
record StoreTrouble(String why, Next next) {

    /** The volume on which the next process starts. */
    enum Next {
        /** An empty volume, because the present one has returned bytes that were never written. */
        NEW_VOLUME,
        /** The present volume, which is checked again when it is opened. */
        SAME_VOLUME
    }

    /** What is wrong with the store; empty when nothing is. */
    static Optional<StoreTrouble> of(NodeStorage store) {
        return of(store.damage(), store.broken());
    }

    static Optional<StoreTrouble> of(Optional<Damage> damage, Optional<Throwable> failure) {
        return damage.map(met -> new StoreTrouble(met.toString(), Next.NEW_VOLUME))
                .or(() ->
                        failure.map(met -> new StoreTrouble("the disk failed: " + met.getMessage(), Next.SAME_VOLUME)));
    }

    /** Ends the process. A volume that is given up is marked first, so that the next process does not use it. */
    void end(ProcessEnd processEnd) {
        switch (next) {
            case NEW_VOLUME -> processEnd.forsake(why);
            case SAME_VOLUME -> processEnd.leave(why);
        }
    }
}
