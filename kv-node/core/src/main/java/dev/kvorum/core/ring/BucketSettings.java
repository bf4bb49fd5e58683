package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A bucket: a named key space with settings of its own.
 *
 * @param name 1 to 63 of {@code a-z}, {@code 0-9} and {@code -}
 * @param read how many replicas a read waits for unless the request says otherwise
 * @param write how many replicas a write waits for unless the request says otherwise
 * @param sloppy whether a hint that a fallback stores for an unreachable replica counts as one of the required
 *     acknowledgements
 * @param database the number by which {@code SELECT} chooses the bucket, or {@link #NO_DATABASE}
 */
public record BucketSettings(
        String name, Mode mode, Conflict conflict, Level read, Level write, boolean sloppy, int database) {

    public static final int NO_DATABASE = -1;

    /** How many database numbers there are, as in Redis. */
    public static final int DATABASES = 16;

    /** Ends the mode field of the binary form if a database number follows the other fields. */
    private static final String WITH_DATABASE = " with database";
    /**
     * Written into the mode field of the binary form to mark a bucket that uses sloppy quorums. A separate field for
     * this flag would make all buckets unreadable for older builds.
     */
    private static final String SLOPPY_QUORUM = "sloppy quorum";

    /** How the replicas of a shard agree on a value. */
    public enum Mode {
        /** Reads wait for R replicas and writes for W; replicas elect no leader. */
        QUORUM,

        /** The home of each shard wins a term and orders all its requests, which makes them linearizable. */
        LEADER;

        public static Mode parse(String text) {
            return switch (text) {
                case "quorum" -> QUORUM;
                case "leader" -> LEADER;
                default -> throw new IllegalArgumentException("mode is \"" + text + "\"; use quorum or leader");
            };
        }

        @Override
        public String toString() {
            return switch (this) {
                case QUORUM -> "quorum";
                case LEADER -> "leader";
            };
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
        if (database != NO_DATABASE) {
            Checks.requireRange("database of bucket " + name, database, 0, DATABASES - 1);
        }
        if (mode == Mode.LEADER) {
            String of = " of leader bucket " + name;
            Checks.require(conflict != Conflict.LWW, "conflict" + of, conflict, "use siblings, none will arise");
            Checks.require(!sloppy, "sloppy" + of, sloppy, "use false, only replicas can decide a write");
            Checks.require(read.equals(Level.QUORUM), "read" + of, read, "use quorum");
            Checks.require(write.equals(Level.QUORUM), "write" + of, write, "use quorum");
        }
    }

    /** A bucket without a database number. */
    public BucketSettings(String name, Mode mode, Conflict conflict, Level read, Level write, boolean sloppy) {
        this(name, mode, conflict, read, write, sloppy, NO_DATABASE);
    }

    /** A leader bucket of this name. */
    public static BucketSettings led(String name) {
        return new BucketSettings(name, Mode.LEADER, Conflict.SIBLINGS, Level.QUORUM, Level.QUORUM, false);
    }

    public BucketSettings withDatabase(int number) {
        Checks.requireRange("database of bucket " + name, number, 0, DATABASES - 1);
        return new BucketSettings(name, mode, conflict, read, write, sloppy, number);
    }

    public boolean isLed() {
        return mode == Mode.LEADER;
    }

    public boolean hasDatabase() {
        return database != NO_DATABASE;
    }

    /** Whether only builds that know {@link Feature#LEADERS} can read the binary form. */
    public boolean needsLeadersLevel() {
        return isLed() || hasDatabase();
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
        String field = in.getText();
        boolean hasDatabase = field.endsWith(WITH_DATABASE);
        String mode = hasDatabase ? field.substring(0, field.length() - WITH_DATABASE.length()) : field;
        boolean sloppy = mode.equals(SLOPPY_QUORUM);
        var settings = new BucketSettings(
                name,
                sloppy ? Mode.QUORUM : Mode.parse(mode),
                Conflict.parse(in.getText()),
                Level.parse(in.getText()),
                Level.parse(in.getText()),
                sloppy);
        return hasDatabase ? settings.withDatabase(in.getByte()) : settings;
    }

    public void write(WireWriter out) {
        String field = (sloppy ? SLOPPY_QUORUM : mode.toString()) + (hasDatabase() ? WITH_DATABASE : "");
        out.putText(name).putText(field).putText(conflict.toString());
        out.putText(read.toString()).putText(write.toString());
        if (hasDatabase()) {
            out.putByte(database);
        }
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

    /** Throws {@link IllegalArgumentException} if another of these buckets has this bucket's database number. */
    public void requireOwnDatabase(List<BucketSettings> buckets) {
        for (BucketSettings other : buckets) {
            boolean isTaken = hasDatabase() && other.database == database && !other.name.equals(name);
            Checks.require(!isTaken, "database of bucket " + name, database, "bucket " + other.name + " has it");
        }
    }
}
