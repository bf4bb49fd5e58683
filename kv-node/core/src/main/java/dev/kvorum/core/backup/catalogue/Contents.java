package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;

/**
 * What a restore of some slots yields, from the whole chain.
 *
 * @param keys hidden ones included
 * @param hash the XOR of the objects' hashes
 * @param bytes of keys and objects, before compression
 * @param highestHlc the highest timestamp that the source had, also of dead keys
 */
public record Contents(long keys, long hash, long bytes, long highestHlc) {

    public static final Contents NONE = new Contents(0, 0, 0, 0);

    public Contents plus(Contents more) {
        return new Contents(
                keys + more.keys, hash ^ more.hash, bytes + more.bytes, Math.max(highestHlc, more.highestHlc));
    }

    /** Counts one more object, which has this hash. */
    public Contents with(Key key, KvObject object, long objectHash) {
        return plus(new Contents(1, objectHash, (long) key.bytes().length + object.sizeBytes(), object.highestHlc()));
    }
}
