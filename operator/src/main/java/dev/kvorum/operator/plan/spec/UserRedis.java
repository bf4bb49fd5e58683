package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.spec.Bucket;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument;
import java.util.regex.Pattern;

/**
 * The Redis bucket of a KVUser with {@code spec.redis}. Its name depends only on the user's name in the cluster, so a
 * KVUser that is created again, also in a restored cluster, finds its keys. The form of the name must never change.
 */
public final class UserRedis {

    /** Leaves room in a bucket's 63 characters for the prefix and the hash. */
    private static final int MAX_READABLE = 41;

    private static final Pattern NAME = Pattern.compile("user-[a-z0-9-]+-[0-9a-f]{16}");

    private UserRedis() {}

    /**
     * The hash tells apart users whose names are cut short or differ only in the place of the dot. With its 64 bits,
     * nobody finds a name in their own namespace that leads to another user's bucket.
     */
    public static String nameFor(String user) {
        String readable = user.substring(0, Math.min(user.length(), MAX_READABLE));
        return "user-" + readable.replace('.', '-') + "-" + Stamp.hash(user);
    }

    public static boolean isName(String bucket) {
        return NAME.matcher(bucket).matches();
    }

    /** The bucket of this name, in the format of the nodes' admin API. */
    public static BootstrapDocument.Bucket named(String bucket) {
        return Founding.bucket(Bucket.redisNamed(bucket), "quorum", "quorum");
    }
}
