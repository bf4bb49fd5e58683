package dev.kvorum.storage.commit;

import java.io.IOException;

/** Opens the database again if it does not recover from a lack of space by itself. */
@FunctionalInterface
public interface Reopener {

    /**
     * Called on the committer's thread about ten times a second while a batch finds no space. May block for seconds.
     *
     * @param number of that batch, which is tried again afterwards
     * @throws IOException if the database is no longer open
     */
    void onNoSpace(long number, NoSpaceException failure) throws IOException;
}
