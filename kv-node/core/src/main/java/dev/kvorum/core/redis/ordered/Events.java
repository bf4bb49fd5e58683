package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Keyspace;

/** The keyspace events that lists and sorted sets have in common. */
final class Events {

    private Events() {}

    static void removed(Keyspace keyspace, char group, String event, byte[] key, long left) {
        keyspace.notify(group, event, key);
        if (left == 0) {
            keyspace.notify('g', "del", key);
        }
    }

    /** The key was deleted, and has got so many elements instead. */
    static void replaced(Keyspace keyspace, char group, String event, byte[] key, long size, boolean existed) {
        if (size > 0) {
            keyspace.notify(group, event, key);
        } else if (existed) {
            keyspace.notify('g', "del", key);
        }
    }
}
