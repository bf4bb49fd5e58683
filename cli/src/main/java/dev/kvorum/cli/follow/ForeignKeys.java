package dev.kvorum.cli.follow;

import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.value.Location;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.UUID;

/** The keys that the bucket had at the start and that Redis has never had, as hashes. They are not deleted. */
final class ForeignKeys {

    /** While the array doubles, a key takes 24 bytes. */
    private static final int MAX_KEYS = Math.clamp(Runtime.getRuntime().maxMemory() / 48, 1, 1 << 30);

    private long[] hashes = new long[16];
    private int count;
    private boolean isSorted;
    private final BitSet adopted = new BitSet();

    /** Only before the other methods. */
    void add(Location location) {
        if (count == MAX_KEYS) {
            throw new TransferException("the bucket has over " + MAX_KEYS + " keys that Redis does not have; name an"
                    + " empty bucket, delete them with --prune, or allow more memory with JAVA_TOOL_OPTIONS=-Xmx…");
        }
        hashes = count < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * count);
        hashes[count++] = hash(location);
    }

    /** Redis has this key, so from now on the bucket's is a copy. */
    void adopt(Location location) {
        int at = find(location);
        if (at >= 0) {
            adopted.set(at);
        }
    }

    boolean contains(Location location) {
        int at = find(location);
        return at >= 0 && !adopted.get(at);
    }

    int size() {
        return count - adopted.cardinality();
    }

    private int find(Location location) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, count);
            isSorted = true;
        }
        return count == 0 ? -1 : Arrays.binarySearch(hashes, 0, count, hash(location));
    }

    private static long hash(Location location) {
        UUID digest = UUID.nameUUIDFromBytes(ByteBuffer.allocate(Integer.BYTES + location.key().length)
                .putInt(location.database())
                .put(location.key())
                .array());
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }
}
