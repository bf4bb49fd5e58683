package dev.kvorum.core.repair;

import java.util.OptionalLong;

/** How far the repair work of a lane (group of shards) has got, or that of several lanes together. */
public record RepairProgress(Copying copying, Comparing comparing) {

    public static final RepairProgress NONE = new RepairProgress(new Copying(0, 0, 0, 0, 0), new Comparing(0, 0, 0, 0));

    /**
     * The copying of whole shards since this process started.
     *
     * @param keys received so far; objects that this node had already are not sent
     * @param elapsedMs for how long there have been shards to copy
     */
    public record Copying(int shardsDone, int shardsLeft, long keys, long bytes, long elapsedMs) {

        public long bytesPerSecond() {
            return elapsedMs == 0 ? 0 : bytes * 1_000 / elapsedMs;
        }

        /** An estimate that takes all shards to be equally large. Empty until the first one is done. */
        public OptionalLong secondsLeft() {
            return shardsDone == 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(Math.ceilDiv(elapsedMs * shardsLeft, shardsDone * 1_000L));
        }

        Copying plus(Copying that) {
            return new Copying(
                    shardsDone + that.shardsDone,
                    shardsLeft + that.shardsLeft,
                    keys + that.keys,
                    bytes + that.bytes,
                    Math.max(elapsedMs, that.elapsedMs));
        }
    }

    /**
     * The state of anti-entropy.
     *
     * @param comparisons how often the hashes of a lane were compared with those of another node
     * @param differingSlots slots with a lasting difference to a reachable replica; each has a key that differs
     * @param oldestMs for how long the oldest of these differences has been the same
     * @param uncheckedSlots slots whose hashes are yet to be computed anew from the objects
     */
    public record Comparing(long comparisons, int differingSlots, long oldestMs, int uncheckedSlots) {

        Comparing plus(Comparing that) {
            return new Comparing(
                    comparisons + that.comparisons,
                    differingSlots + that.differingSlots,
                    Math.max(oldestMs, that.oldestMs),
                    uncheckedSlots + that.uncheckedSlots);
        }
    }

    public RepairProgress plus(RepairProgress that) {
        return new RepairProgress(copying.plus(that.copying), comparing.plus(that.comparing));
    }
}
