package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A bucket: a named key space with settings of its own.
 *
 * @param name 1 to 63 of {@code a-z}, {@code 0-9} and {@code -}
 * @param read how many replicas a read waits for unless the request says otherwise
 * @param write how many replicas a write waits for unless the request says otherwise
 * @param sloppy whether a hint that a fallback stores for an unreachable replica counts as one of the required
 *     acknowledgements
 */
public record BucketSettings(String name, Mode mode, Conflict conflict, Level read, Level write, boolean sloppy) {
    /**
     * Written into the mode field of the binary form to mark a bucket that uses sloppy quorums. A separate field for
     * this flag would make all buckets unreadable for older builds.
     */
    private static final String SLOPPY_QUORUM = "sloppy quorum";

    /** How the replicas of a shard agree on a value. */
    public enum Mode {
        /** Reads wait for R replicas and writes for W; replicas elect no leader. */
        QUORUM;

        public static Mode parse(String text) {
            Checks.require(text.equals("quorum"), "mode", text, "use quorum, the only mode of this release");
            return QUORUM;
        }
    }

    /** What happens when clients write different values to a key at the same time. */
    public enum Conflict {
        /** All concurrent values are kept as siblings and returned until a write replaces them. */
        SIBLINGS,
        /**
         * Last write wins: clients see only the value with the highest (timestamp, dot), and the next write replaces
         * all values. The write quorum must be a majority of the replicas, so that each write gets a later timestamp
         * than the acknowledged ones before it.
         */
        LWW;

        public static Conflict parse(String text) {
            return switch (text) {
                case "siblings" -> SIBLINGS;
                case "lww" -> LWW;
                default -> throw new IllegalArgumentException("conflict is \"" + text + "\"; use siblings or lww");
            };
        }

        @Override
        public String toString() {
            return switch (this) {
                case SIBLINGS -> "siblings";
                case LWW -> "lww";
            };
        }
    }

    public BucketSettings {
        Checks.require(name.matches("[a-z0-9-]{1,63}"), "name of bucket", name, "use 1 to 63 of a-z, 0-9 and -");
        Checks.require(
                !sloppy || conflict != Conflict.LWW,
                "sloppy of bucket " + name,
                sloppy,
                "use false, lww needs each write on more than half of the replicas");
    }

    /**
     * The default settings for a bucket of this name: majority quorums for reads and writes, and concurrent values are
     * all kept.
     */
    public static BucketSettings named(String name) {
        return new BucketSettings(name, Mode.QUORUM, Conflict.SIBLINGS, Level.QUORUM, Level.QUORUM, false);
    }

    public static BucketSettings read(WireReader in) {
        String name = in.getText();
        String mode = in.getText();
        boolean sloppy = mode.equals(SLOPPY_QUORUM);
        return new BucketSettings(
                name,
                sloppy ? Mode.QUORUM : Mode.parse(mode),
                Conflict.parse(in.getText()),
                Level.parse(in.getText()),
                Level.parse(in.getText()),
                sloppy);
    }

    public void write(WireWriter out) {
        out.putText(name).putText(sloppy ? SLOPPY_QUORUM : "quorum").putText(conflict.toString());
        out.putText(read.toString()).putText(write.toString());
    }

    /**
     * Checks the read and write levels against the number of replicas that each shard has.
     *
     * @throws IllegalArgumentException naming the level that does not fit, and what to write instead
     */
    public void requireWithin(int factor) {
        Checks.require(read.of(factor) <= factor, "read of bucket " + name, read, "use at most the factor " + factor);
        Checks.require(
                write.of(factor) <= factor, "write of bucket " + name, write, "use at most the factor " + factor);
        boolean ordered = conflict != Conflict.LWW || 2 * write.of(factor) > factor;
        Checks.require(
                ordered, "write of bucket " + name, write, "lww needs more than half of " + factor + " replicas");
    }
}
