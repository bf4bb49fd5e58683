package dev.kvorum.core.lane;

/**
 * The limits of a replication machine; a node has one for each {@link Lane}.
 *
 * @param hedgeAfterMs how long a read waits for a replica before it asks another one too; a lower value shortens the
 *     slowest reads and costs more messages
 * @param holdMs how long the answer "unknown" to a forwarded write is held back after the home (write coordinator)
 *     disappeared. The other nodes notice that within about 100 ms, so a client that then retries on another node finds
 *     a new home
 * @param rememberedKeys how many keys a home remembers as read since it took over, a power of two; a forgotten key is
 *     read again
 * @param maxOperations requests in progress per machine before further ones are refused as overloaded
 */
public record ReplicationConfig(
        int hedgeAfterMs, int holdMs, int rememberedKeys, int maxOperations, RepairLimits repair) {

    public ReplicationConfig {
        if (hedgeAfterMs < 1 || holdMs < 0 || maxOperations < 1) {
            throw new IllegalArgumentException("replication limits must be positive");
        }
        if (Integer.bitCount(rememberedKeys) != 1) {
            throw new IllegalArgumentException("rememberedKeys must be a power of two, not " + rememberedKeys);
        }
    }

    /** The limits for production. */
    public static ReplicationConfig standard() {
        return new ReplicationConfig(50, 200, 1 << 17, 8_192, RepairLimits.STANDARD);
    }

    public ReplicationConfig with(RepairLimits limits) {
        return new ReplicationConfig(hedgeAfterMs, holdMs, rememberedKeys, maxOperations, limits);
    }
}
