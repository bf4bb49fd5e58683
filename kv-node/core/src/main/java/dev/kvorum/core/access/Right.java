package dev.kvorum.core.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Allows reading, writing or both on the keys of one bucket that begin with a prefix. Immutable. The bucket need not
 * exist yet.
 */
public final class Right {

    public static final int MAX_PREFIX_BYTES = 256;

    private final String bucket;
    private final byte[] prefix;
    private final EnumSet<Access> allowed;

    /** A right on the keys that begin with the UTF-8 bytes of {@code prefix}; on all keys if it is empty. */
    public Right(String bucket, String prefix, Collection<Access> allowed) {
        Rights.requireBucket("bucket", bucket);
        Checks.require(!allowed.isEmpty(), "allow", allowed, "name read, write or both");
        this.bucket = bucket;
        this.prefix = prefix.getBytes(UTF_8);
        this.allowed = EnumSet.copyOf(allowed);
        Checks.requireRange("the number of bytes in prefix", this.prefix.length, 0, MAX_PREFIX_BYTES);
        // Half a surrogate pair is encoded as a question mark, which would give a right on other keys.
        Checks.require(prefix().equals(prefix), "prefix", prefix(), "use whole Unicode characters");
    }

    static Right read(WireReader in) {
        String bucket = in.getText();
        String prefix = in.getText();
        return new Right(bucket, prefix, in.getList(1, each -> each.getEnum(Access.values())));
    }

    void write(WireWriter out) {
        out.putText(bucket).putBytes(prefix).putList(allowed, out::putEnum);
    }

    public String bucket() {
        return bucket;
    }

    public String prefix() {
        return new String(prefix, UTF_8);
    }

    public List<Access> allowed() {
        return List.copyOf(allowed);
    }

    boolean gives(Access access, String inBucket) {
        return allowed.contains(access) && bucket.equals(inBucket);
    }

    boolean covers(byte[] bytes, int offset, int length) {
        return length >= prefix.length
                && Arrays.equals(prefix, 0, prefix.length, bytes, offset, offset + prefix.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Right that
                && bucket.equals(that.bucket)
                && Arrays.equals(prefix, that.prefix)
                && allowed.equals(that.allowed);
    }

    @Override
    public int hashCode() {
        return 31 * bucket.hashCode() + Arrays.hashCode(prefix);
    }

    @Override
    public String toString() {
        return allowed + " on " + bucket + "/" + prefix();
    }
}
