package dev.kvorum.server.resp.scan;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a principal may list and count, or clear. Principals with equal values see the same keys.
 *
 * @param rights null if the principal has this access to the whole bucket
 */
public record VisibleKeys(
        CurrentRing.Bucket bucket, Access access, @Nullable Rights rights) {

    /** What this user may read of the bucket. A null user is an anonymous client. */
    public static VisibleKeys of(CurrentRing.Bucket bucket, @Nullable User user) {
        return of(bucket, Access.READ, user);
    }

    public static VisibleKeys of(CurrentRing.Bucket bucket, Access access, @Nullable User user) {
        return new VisibleKeys(
                bucket, access, user == null || user.rights().allowsAll(access, bucket.name()) ? null : user.rights());
    }

    public boolean contains(byte[] key) {
        return rights == null || rights.allows(access, bucket.name(), key);
    }

    /** What all these keys begin with, so that other nodes need not send the rest of the bucket. */
    byte[] commonPrefix() {
        List<byte[]> sorted = rights == null ? List.of() : rights.prefixes(access, bucket.name());
        if (sorted.isEmpty()) {
            return new byte[0];
        }
        int differsAt = Arrays.mismatch(sorted.getFirst(), sorted.getLast());
        return differsAt < 0 ? sorted.getFirst() : Arrays.copyOf(sorted.getFirst(), differsAt);
    }

    List<Key> among(List<Key> keys) {
        return keys.stream().filter(key -> contains(key.bytes())).toList();
    }
}
