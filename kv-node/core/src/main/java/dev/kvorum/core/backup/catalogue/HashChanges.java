package dev.kvorum.core.backup.catalogue;

/** Takes the entries of a hash list. */
@FunctionalInterface
public interface HashChanges {

    /** An object with this hash has come into the slot (1), or is gone from it (-1). */
    void change(int slot, long hash, int by);
}
