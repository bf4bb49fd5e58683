package dev.kvorum.core.command;

/** What the runs of one request share. A leader keeps it while it loads the keys that a run has lacked. */
public final class Effort {

    /** Fixed by the first run. Otherwise each run of an {@code SPOP} would ask for other pages. */
    long seed;

    long instructions;
}
