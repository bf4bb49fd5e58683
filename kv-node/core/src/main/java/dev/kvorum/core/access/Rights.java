package dev.kvorum.core.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * All that a user may do. Rights on keys add up; none takes anything away.
 *
 * @param defaultBucket holds the keys of requests that name no bucket. It gives no right by itself
 * @param requestsPerSecondPerNode 0 for no limit
 */
public record Rights(String defaultBucket, List<Right> onKeys, AdminRole admin, int requestsPerSecondPerNode) {

    /** The most rights on keys that one user has. A request is compared with each. */
    public static final int MAX = 64;

    private static final byte[] NO_PREFIX = new byte[0];

    public Rights {
        requireBucket("defaultBucket", defaultBucket);
        Checks.requireRange("the number of permissions in the field rights", onKeys.size(), 0, MAX);
        Checks.requireRange("requestsPerSecondPerNode", requestsPerSecondPerNode, 0, Integer.MAX_VALUE);
        onKeys = List.copyOf(onKeys);
    }

    /** Reading and writing all keys of the default bucket, at any rate, and nothing else. */
    public static Rights on(String defaultBucket) {
        requireBucket("defaultBucket", defaultBucket);
        Right all = new Right(defaultBucket, "", List.of(Access.READ, Access.WRITE));
        return new Rights(defaultBucket, List.of(all), AdminRole.NONE, 0);
    }

    static void requireBucket(String field, String name) {
        Checks.require(name.matches("[a-z0-9-]{1,63}"), field, name, "use 1 to 63 of a-z, 0-9 and -");
    }

    public static Rights read(WireReader in) {
        return new Rights(in.getText(), in.getList(1, Right::read), in.getEnum(AdminRole.values()), in.getInt());
    }

    public void write(WireWriter out) {
        out.putText(defaultBucket).putList(onKeys, right -> right.write(out));
        out.putEnum(admin).putInt(requestsPerSecondPerNode);
    }

    /** Whether the access is allowed to this key, and so to every key that begins with it. */
    public boolean allows(Access access, String bucket, byte[] key) {
        return allows(access, bucket, key, 0, key.length);
    }

    public boolean allows(Access access, String bucket, byte[] bytes, int offset, int length) {
        for (int i = 0; i < onKeys.size(); i++) {
            Right right = onKeys.get(i);
            if (right.gives(access, bucket) && right.covers(bytes, offset, length)) {
                return true;
            }
        }
        return false;
    }

    public boolean hasAnyOn(String bucket) {
        return onKeys.stream().anyMatch(right -> right.bucket().equals(bucket));
    }

    public boolean allowsAll(Access access, String bucket) {
        return allows(access, bucket, NO_PREFIX);
    }

    /**
     * The prefixes of the keys to which the access is allowed, in the order of their bytes. None begins with another,
     * so each such key has exactly one of them.
     */
    public List<byte[]> prefixes(Access access, String bucket) {
        List<Right> giving =
                onKeys.stream().filter(right -> right.gives(access, bucket)).toList();
        TreeSet<byte[]> shortest = new TreeSet<>(Arrays::compareUnsigned);
        for (Right right : giving) {
            byte[] prefix = right.prefix().getBytes(UTF_8);
            if (!allows(access, bucket, prefix, 0, prefix.length - 1)) {
                shortest.add(prefix);
            }
        }
        return List.copyOf(shortest);
    }
}
