package dev.kvorum.client;

/**
 * What a watch reports. Each key's states arrive in order, and its last state always arrives. States in between may be
 * skipped, and events repeated.
 */
public sealed interface WatchEvent {

    /** The key has got a value, or has lost it by a deletion or by expiry. */
    record Changed(KeyState state) implements WatchEvent {}

    /** Forget all keys and the cursor; those that exist follow. A watch without a cursor begins with this. */
    record Reset() implements WatchEvent {}

    /**
     * All changes up to the cursor have arrived. The first one after a {@link Reset} ends the listing.
     *
     * @param cursor opaque, for {@link WatchOptions#withCursor}
     */
    record Progress(String cursor) implements WatchEvent {}
}
