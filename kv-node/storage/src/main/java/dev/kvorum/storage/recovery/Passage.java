package dev.kvorum.storage.recovery;

import java.io.IOException;

/**
 * A test hook that is called after each step in which a store is created, opened or replaced, or ingests files. Tests
 * throw from it to stop the work after that step, as a power cut would.
 */
@FunctionalInterface
public interface Passage {

    Passage FREE = step -> {};

    /**
     * Called when one step of creating, opening or replacing a store is done and durable. A test throws here to
     * simulate a power cut.
     */
    void passed(Step step) throws IOException;

    /** The steps of creating, replacing and opening a store, of an ingestion and of a reopening, in order. */
    enum Step {
        FORMER_START_COUNTED,
        DATABASE_MADE,
        FILES_MADE,
        SUCCESSOR_READY,
        EARLIER_EVIDENCE_DELETED,
        SET_ASIDE,
        STORE_IN_PLACE,
        START_COUNTED,
        DATABASE_OPENED,
        MARK_WRITTEN,
        SLOTS_ARRIVING,
        FILES_INGESTED,
        DATABASE_CLOSED
    }
}
