package dev.kvorum.storage.files;

/** How many times a node has started on its volume, and whether damage to the data was recorded. */
public record Starts(Identity owner, long boot, Trust trust) {

    /**
     * Whether the volume was marked as damaged. A starting node reads only a part of its files, so without this flag it
     * could miss corruption that an earlier run has found.
     */
    public enum Trust {
        /** No damage to the node's data was recorded. */
        BELIEVED,
        /**
         * The node's data are damaged, as it found itself or as other nodes reported; the file {@code damage} says how.
         * The next start gives these data up and begins with an empty store.
         */
        FORSAKEN
    }

    /** The record of a volume that was just created: no start yet, and no damage. */
    public static Starts none(Identity owner) {
        return new Starts(owner, 0, Trust.BELIEVED);
    }

    /** This record with its count of starts set to one more than {@code boots}. */
    public Starts after(long boots) {
        return new Starts(owner, boots + 1, trust);
    }
}
