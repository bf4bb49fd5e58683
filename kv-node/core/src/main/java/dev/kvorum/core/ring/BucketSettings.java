package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A bucket: a named key space with settings of its own.
 *
 * @param name 1 to 63 of {@code a-z}, {@code 0-9} and {@code -}, after a {@code ~} if the bucket is deleted
 * @param read how many replicas a read waits for unless the request says otherwise
 * @param write how many replicas a write waits for unless the request says otherwise
 * @param sloppy whether a hint that a fallback stores for an unreachable replica counts as one of the required
 *     acknowledgements
 * @param database the number by which {@code SELECT} chooses the bucket, or {@link #NO_DATABASE}
 * @param markedPrivate whether it is {@linkplain #isPrivate private} whatever its name. A mark is never removed
 */
public record BucketSettings(
        String name,
        Mode mode,
        Conflict conflict,
        Level read,
        Level write,
        boolean sloppy,
        int database,
        BucketTraits traits,
        boolean markedPrivate,
        RedisConfig config) {

    public static final int NO_DATABASE = -1;

    /** How many database numbers there are, as in Redis. */
    public static final int DATABASES = 16;

    public static final int MAX_REDIS_BUCKETS = 256;

    /** Begins the name of a deleted bucket, so that its former name is free. */
    private static final String DELETED = "~";

    /** Ends the mode field of the binary form if a database number follows the other fields. */
    private static final String WITH_DATABASE = " with database";

    /** Ends the mode field, after {@link #WITH_DATABASE}, if traits end the binary form. */
    private static final String WITH_TRAITS = " with traits";

    /** Begins the mode field of a bucket that is marked as private. */
    private static final String PRIVATE = "private ";

    /** Follows that, or begins the mode field, if a {@link RedisConfig} ends the binary form. */
    private static final String CONFIGURED = "configured ";

    /** The names that the operator gives to the Redis buckets of KVUsers, in every release. */
    private static final Pattern OF_KVUSER = Pattern.compile("(user|sharded)-[a-z0-9-]+-[0-9a-f]{16}");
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
        requireName(name.startsWith(DELETED) ? name.substring(1) : name);
        Checks.require(
                !sloppy || conflict != Conflict.LWW,
                "sloppy of bucket " + name,
                sloppy,
                "use false, lww needs each write on more than half of the replicas");
        if (database != NO_DATABASE) {
            Checks.requireRange("database of bucket " + name, database, 0, DATABASES - 1);
        }
        Checks.require(
                !traits.redis() || database <= 0,
                "database of bucket " + name,
                database,
                "use 0 or none, a Redis bucket has the numbers 0 to 15 for its own databases");
        Checks.require(mode == Mode.LEADER || !traits.oneSlot(), "oneSlot of bucket " + name, true, "use mode leader");
        Checks.require(
                mode == Mode.LEADER || traits.crossSlot() == CrossSlot.OFF,
                "crossSlot of bucket " + name,
                true,
                "use mode leader");
        Checks.require(
                mode == Mode.LEADER || traits.maxPairBytes() <= BucketTraits.MAX_PAIR_BYTES,
                "maxPairBytes of bucket " + name,
                traits.maxPairBytes(),
                "use at most " + BucketTraits.MAX_PAIR_BYTES + ", or mode leader");
        if (mode == Mode.LEADER) {
            String of = " of leader bucket " + name;
            Checks.require(
                    conflict != Conflict.LWW, "conflict" + of, conflict, "use siblings; a leader bucket never has any");
            Checks.require(!sloppy, "sloppy" + of, sloppy, "use false, only replicas can decide a write");
            Checks.require(read.equals(Level.QUORUM), "read" + of, read, "use quorum");
            Checks.require(write.equals(Level.QUORUM), "write" + of, write, "use quorum");
        }
    }

    /** A bucket without the mark, and without settings of Redis. */
    public BucketSettings(
            String name,
            Mode mode,
            Conflict conflict,
            Level read,
            Level write,
            boolean sloppy,
            int database,
            BucketTraits traits) {
        this(name, mode, conflict, read, write, sloppy, database, traits, false, RedisConfig.NONE);
    }

    /** A bucket without a database number, and with the standard traits. */
    public BucketSettings(String name, Mode mode, Conflict conflict, Level read, Level write, boolean sloppy) {
        this(name, mode, conflict, read, write, sloppy, NO_DATABASE, BucketTraits.STANDARD);
    }

    /** Returns the name if a bucket can be declared with it, and throws {@link IllegalArgumentException} otherwise. */
    public static String requireName(String name) {
        Checks.require(name.matches("[a-z0-9-]{1,63}"), "name of bucket", name, "use 1 to 63 of a-z, 0-9 and -");
        return name;
    }

    /** A leader bucket of this name. */
    public static BucketSettings led(String name) {
        return new BucketSettings(name, Mode.LEADER, Conflict.SIBLINGS, Level.QUORUM, Level.QUORUM, false);
    }

    /** A Redis bucket of this name, in one slot. */
    public static BucketSettings redis(String name) {
        return led(name).with(BucketTraits.REDIS);
    }

    /** A Redis bucket of this name, in all shards. */
    public static BucketSettings shardedRedis(String name) {
        return led(name).with(BucketTraits.SHARDED_REDIS);
    }

    public BucketSettings withDatabase(int number) {
        Checks.requireRange("database of bucket " + name, number, 0, DATABASES - 1);
        return new BucketSettings(name, mode, conflict, read, write, sloppy, number, traits, markedPrivate, config);
    }

    public BucketSettings with(BucketTraits others) {
        return new BucketSettings(name, mode, conflict, read, write, sloppy, database, others, markedPrivate, config);
    }

    public BucketSettings asPrivate() {
        return new BucketSettings(name, mode, conflict, read, write, sloppy, database, traits, true, config);
    }

    public BucketSettings with(RedisConfig other) {
        return new BucketSettings(name, mode, conflict, read, write, sloppy, database, traits, markedPrivate, other);
    }

    /**
     * Whether the bucket was created for a user, so that anonymous clients may not use it. The Redis of a KVUser needs
     * no mark, and so is private at every feature level and in every backup.
     */
    public boolean isPrivate() {
        return markedPrivate || (isLed() && OF_KVUSER.matcher(declaredName()).matches());
    }

    /** These settings for another bucket. It gets no database number, because no two buckets share one. */
    public BucketSettings copyNamed(String other) {
        return new BucketSettings(
                other, mode, conflict, read, write, sloppy, NO_DATABASE, traits, markedPrivate, config);
    }

    /**
     * What keeps this bucket's number occupied after its deletion. The mode stays, because only leaders can empty the
     * journals, the levels stay for the requests in flight, and the mark for restores from older backups.
     */
    public BucketSettings deleted() {
        return new BucketSettings(
                DELETED + name,
                mode,
                conflict,
                read,
                write,
                false,
                NO_DATABASE,
                BucketTraits.STANDARD,
                markedPrivate,
                RedisConfig.NONE);
    }

    public boolean isDeleted() {
        return name.startsWith(DELETED);
    }

    /** The name under which the bucket was declared, also if it is deleted. */
    public String declaredName() {
        return isDeleted() ? name.substring(1) : name;
    }

    public boolean oneSlot() {
        return traits.oneSlot();
    }

    /** Whether its keys spread over all slots, and any of them can still change together. */
    public boolean crossSlot() {
        return traits.crossSlot() != CrossSlot.OFF;
    }

    /** Whether this is a Redis bucket. Its {@link #DATABASES} share its one slot, or all slots if it is sharded. */
    public boolean isRedis() {
        return traits.redis();
    }

    public boolean isShardedRedis() {
        return isRedis() && crossSlot();
    }

    public boolean splitTransactions() {
        return traits.splitTransactions();
    }

    public int maxPairBytes() {
        return traits.maxPairBytes();
    }

    /** The most bytes of an element of a collection, or of a channel with its message. */
    public int maxElementBytes() {
        return Math.min(maxPairBytes(), BucketTraits.MAX_PIECE_BYTES);
    }

    public boolean scripts() {
        return traits.scripts();
    }

    /** Null unless the bucket is a cache. */
    public @Nullable CacheLimit cacheLimit() {
        return traits.cacheLimit();
    }

    /** The slots that can hold its keys. With {@code oneSlot}, that is the slot which its name would have as a key. */
    public SlotRange slots() {
        return oneSlot() ? SlotRange.ofSlot(Slots.slotOf(name.getBytes(StandardCharsets.US_ASCII))) : SlotRange.ALL;
    }

    /** What {@link Key#bucket} is for the keys of clients in database 0, given the bucket's place in the list. */
    public int keyNumber(int number) {
        return oneSlot() ? Key.inSlot(number, slots().first()) : number;
    }

    /** Like {@link #keyNumber}, but it {@linkplain Key#covers covers} all databases. */
    public int keyNumberOfAll(int number) {
        return isRedis() ? Key.inAllDatabases(keyNumber(number)) : keyNumber(number);
    }

    public boolean isLed() {
        return mode == Mode.LEADER;
    }

    public boolean hasDatabase() {
        return database != NO_DATABASE;
    }

    private boolean hasTraits() {
        return !traits.equals(BucketTraits.STANDARD);
    }

    /** The feature that a build must know to read the binary form; null if every build can. */
    public @Nullable Feature neededFeature() {
        if (!config.isEmpty()) {
            return Feature.STORED_CONFIG;
        }
        if (markedPrivate) {
            return Feature.PRIVATE_BUCKETS;
        }
        if (isShardedRedis()) {
            return Feature.SHARDED_DATABASES;
        }
        if (crossSlot()) {
            return Feature.CROSS_SLOT;
        }
        if (isRedis()) {
            return Feature.DATABASES;
        }
        if (maxPairBytes() > BucketTraits.MAX_PIECE_BYTES) {
            return Feature.CHUNKED_STRINGS;
        }
        if (cacheLimit() != null) {
            return Feature.EVICTION;
        }
        if (maxPairBytes() > BucketTraits.MAX_PAIR_BYTES) {
            return Feature.LARGE_VALUES;
        }
        if (hasTraits()) {
            return Feature.REDIS;
        }
        return isLed() || hasDatabase() ? Feature.LEADERS : null;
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
        String whole = in.getText();
        boolean isPrivate = whole.startsWith(PRIVATE);
        String rest = isPrivate ? whole.substring(PRIVATE.length()) : whole;
        boolean hasConfig = rest.startsWith(CONFIGURED);
        String marked = hasConfig ? rest.substring(CONFIGURED.length()) : rest;
        boolean hasTraits = marked.endsWith(WITH_TRAITS);
        String field = hasTraits ? marked.substring(0, marked.length() - WITH_TRAITS.length()) : marked;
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
        BucketSettings numbered = hasDatabase ? settings.withDatabase(in.getByte()) : settings;
        BucketSettings plain = hasTraits ? numbered.with(BucketTraits.read(in)) : numbered;
        BucketSettings open = hasConfig ? plain.with(RedisConfig.read(in)) : plain;
        return isPrivate ? open.asPrivate() : open;
    }

    public void write(WireWriter out) {
        String field = (markedPrivate ? PRIVATE : "")
                + (config.isEmpty() ? "" : CONFIGURED)
                + (sloppy ? SLOPPY_QUORUM : mode.toString())
                + (hasDatabase() ? WITH_DATABASE : "");
        out.putText(name).putText(hasTraits() ? field + WITH_TRAITS : field).putText(conflict.toString());
        out.putText(read.toString()).putText(write.toString());
        if (hasDatabase()) {
            out.putByte(database);
        }
        if (hasTraits()) {
            traits.write(out);
        }
        if (!config.isEmpty()) {
            config.write(out);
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
