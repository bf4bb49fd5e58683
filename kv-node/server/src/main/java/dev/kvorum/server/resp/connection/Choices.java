package dev.kvorum.server.resp.connection;

import dev.kvorum.core.access.User;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.RequestLevels;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What a connection has chosen for its commands: the user, the bucket, and the options. */
public final class Choices {
    /**
     * What {@code SELECT} or {@code KV.BUCKET} has chosen.
     *
     * @param bucket null for the one with which the connection began
     * @param database of a Redis bucket, or {@link BucketSettings#NO_DATABASE}
     * @param shown the number in {@code CLIENT LIST}, which may also be that of another kind of bucket
     */
    public record Selection(@Nullable String bucket, int database, int shown) {
        static final Selection FIRST = new Selection(null, BucketSettings.NO_DATABASE, 0);
    }

    private final NodeView node;
    private final ConnectionAuth visitor;
    private Selection selection = Selection.FIRST;
    private Options standingOptions = Options.NONE;
    private @Nullable Caching caching;
    private boolean isInTransaction;
    private boolean hasNamedBuckets;
    private boolean hasPlainCommands;

    // These hold for the present command only.
    private @Nullable String bucketName;
    private int database = BucketSettings.NO_DATABASE;
    private Options options = Options.NONE;
    private ReplyDetail manner = ReplyDetail.REDIS;
    private boolean namesBucket;
    private boolean isRead;

    Choices(NodeView node, ConnectionAuth visitor) {
        this.node = node;
        this.visitor = visitor;
    }

    ConnectionAuth visitor() {
        return visitor;
    }

    String userName() {
        User user = visitor.user();
        return user == null ? User.ANY_NAME : user.name();
    }

    /** The number of the present command's database, or 0 if its bucket has none. */
    public int databaseNumber(CurrentRing.@Nullable Bucket present) {
        if (present == null || (Objects.equals(bucketName, selection.bucket) && database == selection.database)) {
            return Math.max(0, selection.shown);
        }
        return present.isRedis()
                ? present.database()
                : Math.max(0, present.settings().database());
    }

    /** Forgets what the previous command has chosen for itself. */
    void onCommand() {
        namesBucket = false;
        isRead = false;
        bucketName = selection.bucket;
        database = selection.database;
        options = standingOptions;
        manner = ReplyDetail.REDIS;
        if (caching != null) {
            caching.onCommand();
        }
    }

    /** Null unless {@code CLIENT TRACKING} is on. */
    public @Nullable Caching caching() {
        return caching;
    }

    public void setCaching(@Nullable Caching chosen) {
        caching = chosen;
    }

    /** The bucket of the present command; null for an anonymous client that has chosen none. */
    public @Nullable String bucketName() {
        return orDefault(bucketName);
    }

    private @Nullable String orDefault(@Nullable String name) {
        User user = visitor.user();
        return name == null && user != null ? user.rights().defaultBucket() : name;
    }

    /** The bucket or database of the present command; null if it is missing or {@linkplain #isBarred barred}. */
    public CurrentRing.@Nullable Bucket bucket(CurrentRing founded) {
        CurrentRing.Bucket bucket = find(founded, bucketName);
        return bucket == null ? null : bucket.withDatabase(database);
    }

    /** Whether the bucket of this number is private, and the connection has no user. */
    public boolean isBarred(int bucket) {
        return visitor.user() == null && Objects.requireNonNull(founded()).isPrivate(bucket);
    }

    /** Audits that a bucket is barred, and returns the error line. */
    public String barredFrom(String bucket, String action) {
        visitor.audit(action, bucket, "forbidden");
        return "NOPERM forbidden bucket " + bucket + " was created for a user; send AUTH with that user's password";
    }

    /** The bucket that the present command means, even if it is barred. Only for wording a refusal. */
    public CurrentRing.@Nullable Bucket meant(CurrentRing founded) {
        return lookUp(founded, bucketName);
    }

    /** The bucket of commands for which the client has chosen none; null if it does not exist. */
    public CurrentRing.@Nullable Bucket defaultBucket(CurrentRing founded) {
        return find(founded, null);
    }

    /** How a client would name {@link #bucket}. */
    public BucketName named(CurrentRing founded) {
        CurrentRing.Bucket bucket = find(founded, bucketName);
        return new BucketName(bucket == null ? String.valueOf(bucketName()) : bucket.name(), database);
    }

    private CurrentRing.@Nullable Bucket find(CurrentRing founded, @Nullable String chosen) {
        CurrentRing.Bucket bucket = lookUp(founded, chosen);
        return bucket == null || isBarred(bucket.number()) ? null : bucket;
    }

    private CurrentRing.@Nullable Bucket lookUp(CurrentRing founded, @Nullable String chosen) {
        String name = orDefault(chosen);
        return name == null ? founded.database(0) : founded.bucket(name);
    }

    /** What {@code SELECT} would choose, by number. The user may lack the permissions. */
    public SortedMap<Integer, CurrentRing.Bucket> selectable(CurrentRing founded) {
        var all = founded.selectable(lookUp(founded, selection.bucket), lookUp(founded, null));
        all.values().removeIf(bucket -> isBarred(bucket.number()));
        return all;
    }

    /** The node's ring; null until it has joined a cluster. */
    public @Nullable CurrentRing founded() {
        return node.founded();
    }

    /** Whether the connection is shown a single Redis server instead of a cluster. */
    public boolean isSingleServer() {
        CurrentRing founded = founded();
        CurrentRing.Bucket bucket = founded == null ? null : find(founded, selection.bucket);
        return (bucket != null && bucket.crossSlot()) || keepsToDatabases();
    }

    /** Whether {@code SELECT} chooses only among the databases of the connection's bucket. */
    public boolean keepsToDatabases() {
        CurrentRing founded = founded();
        CurrentRing.Bucket bucket = founded == null ? null : find(founded, selection.bucket);
        return founded != null && bucket != null && founded.isSingleServer(bucket);
    }

    /**
     * The options of the present command. After {@code WATCH}, a read must not be older than what that has seen, and a
     * tracked one not older than the last invalidation.
     */
    public Options options() {
        boolean needsNewest = isInTransaction || (caching != null && caching.tracksReads());
        return needsNewest ? options.with(options.chosen().withoutStaleReads()) : options;
    }

    /** Adds to the options of the present command. */
    public void use(UnaryOperator<Options> change) {
        options = change.apply(options);
        manner = ReplyDetail.WITH_OUTCOME;
    }

    ReplyDetail manner() {
        return options.explain() ? ReplyDetail.EXPLAINED : manner;
    }

    public Selection selection() {
        return selection;
    }

    /** Chooses the bucket and database of all further commands. */
    public void select(Selection chosen) {
        selection = chosen;
    }

    public void setLevels(RequestLevels chosen) {
        standingOptions = Options.NONE.with(chosen);
    }

    /** Chooses the bucket of the present command. */
    public void use(BucketName name) {
        bucketName = name.bucket();
        database = name.database();
        manner = ReplyDetail.WITH_OUTCOME;
    }

    /** The present command names its own bucket, which lets independent callers share a connection. */
    public void share() {
        namesBucket = true;
        hasNamedBuckets = true;
    }

    void onRead() {
        isRead = true;
    }

    /** Whether the present command is known to be a read on which no transaction depends. */
    boolean isLoneRead() {
        return isRead && !isInTransaction;
    }

    void onKeysUsed(CurrentRing.Bucket bucket, Operation first) {
        isRead = first.onlyReads();
        hasPlainCommands |= !namesBucket && bucket.isOneUnit();
    }

    /** Whether all commands in buckets that keep their order have named the bucket, as those of the Java client do. */
    boolean isShared() {
        return hasNamedBuckets && !hasPlainCommands;
    }

    /** Whether the present command has options beyond those of the connection. */
    boolean hasOwnOptions() {
        return !options.equals(standingOptions);
    }

    /** Refuses levels that the bucket does not offer. */
    void checkLevels(CurrentRing.Bucket bucket) {
        options.chosen().check(bucket);
    }

    void setInTransaction(boolean isIn) {
        isInTransaction = isIn;
    }
}
