package dev.kvorum.core.redis.hashes;

import dev.kvorum.core.redis.Hash;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.ring.BucketTraits;

/** Decides how many of a hash's expired fields one request removes. */
public final class ExpiredFields {
    /** Each field may lie in another leaf, and a step should stay within the limits of a brief run. */
    private static final int STEP_FIELDS = 128;

    private static final int STEP_BYTES = 256 << 10;

    private ExpiredFields() {}

    /** One step of the removal that a leader carries out in the background. */
    public static void removeSome(Keyspace keyspace, byte[] key) {
        Hash hash = keyspace.hash(key);
        long fitting = STEP_BYTES / (1 + keyspace.sizeBytes(key) / Math.max(1, hash.storedSize()));
        remove(keyspace, key, hash, Math.clamp(fitting, 1, STEP_FIELDS));
    }

    /**
     * A command that changes so many fields first removes as many expired ones. Otherwise clients
     * could add expiring fields faster than the background removes them.
     */
    static void removeBeforeChange(Keyspace keyspace, byte[] key, Hash hash, int fields) {
        if (hash.expired() > 0) {
            remove(keyspace, key, hash, fields);
            keyspace.notify('h', "hexpired", key);
        }
    }

    /** A small hash loses all at once, because in a quorum bucket only a write makes room in it. */
    private static void remove(Keyspace keyspace, byte[] key, Hash hash, long most) {
        hash.removeExpired(keyspace.sizeBytes(key) <= BucketTraits.MAX_PAIR_BYTES ? Long.MAX_VALUE : most);
    }
}
