package dev.kvorum.core.repair;

import java.util.OptionalLong;

/** The progress of shard copies and anti-entropy, for one lane or summed over several. */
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

        /**
         * Estimates the time until all shards are copied, assuming that they are equally large. Empty until the first
         * is done.
         */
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
     * @param comparisons how many comparisons with another node have finished
     * @param differingSlots slots that differed from a reachable replica in the same way twice in a row; each has a key
     *     that differs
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
