package dev.kvorum.backup;

/** Holds long work to a rate, and can end it. */
@FunctionalInterface
public interface Pacing {

    /**
     * May sleep. False cancels the work.
     *
     * @param bytes of the keys and objects that were read since the last call, before compression; may be 0
     */
    boolean spend(long bytes);
}
