package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.spec.Bucket;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument;
import java.util.regex.Pattern;

/**
 * The Redis bucket of a KVUser with {@code spec.redis} or {@code spec.shardedRedis}. Its name depends only on its kind
 * and on the user's name in the cluster, so a KVUser that is created again, also in a restored cluster, finds its keys.
 * A restore learns the kind from the name, and nodes keep anonymous clients out by it. The form of the names must
 * never change.
 */
public final class UserRedis {

    /** Leaves room in a bucket's 63 characters for the hash. */
    private static final int MAX_READABLE = 46;

    private static final String SHARDED = "sharded-";
    private static final Pattern NAME = Pattern.compile("(user|sharded)-[a-z0-9-]+-[0-9a-f]{16}");

    private UserRedis() {}

    public static String nameFor(String user) {
        return name("user-", user);
    }

    public static String shardedNameFor(String user) {
        return name(SHARDED, user);
    }

    /**
     * The hash tells apart users whose names are cut short or differ only in the place of the dot. With its 64 bits,
     * nobody finds a name in their own namespace that leads to another user's bucket.
     */
    private static String name(String prefix, String user) {
        String readable = prefix + user.replace('.', '-');
        return readable.substring(0, Math.min(readable.length(), MAX_READABLE)) + "-" + Stamp.hash(user);
    }

    /** Whether the bucket is this user's own Redis, of either kind. */
    public static boolean isOf(String user, String bucket) {
        return bucket.equals(nameFor(user)) || bucket.equals(shardedNameFor(user));
    }

    public static boolean isName(String bucket) {
        return NAME.matcher(bucket).matches();
    }

    /** The bucket of this name, in the format of the nodes' admin API. */
    public static BootstrapDocument.Bucket named(String bucket) {
        Bucket entry = bucket.startsWith(SHARDED) ? Bucket.shardedRedisNamed(bucket) : Bucket.redisNamed(bucket);
        return Founding.bucket(entry, "quorum", "quorum");
    }
}
