package dev.kvorum.core.ring;

/** When a replica acknowledges a write to the node that coordinates it. */
public enum Durability {
    /** When the operating system has the write: it survives a crash of the process, but not of the machine. */
    OS,
    /** When the write is synced to disk: it survives a crash of the machine. */
    FSYNC,

    /**
     * Like {@link #FSYNC}, but no client waits for the write. So the disk holds it back for up to {@link #DEFERRED_MS},
     * and the next other write shares its sync instead of queueing behind it. Only leaders ask for this.
     */
    DEFERRED;

    /** Well below the time after which a leader repeats a message. */
    public static final int DEFERRED_MS = 20;

    public static Durability parse(String text) {
        return switch (text) {
            case "os" -> OS;
            case "fsync" -> FSYNC;
            default -> throw new IllegalArgumentException("durability is \"" + text + "\"; use os or fsync");
        };
    }

    @Override
    public String toString() {
        return switch (this) {
            case OS -> "os";
            case FSYNC, DEFERRED -> "fsync";
        };
    }
}
