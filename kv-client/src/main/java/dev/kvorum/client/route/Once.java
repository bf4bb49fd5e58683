package dev.kvorum.client.route;

/** Under which idempotency key a request is sent. Only a write with one can be repeated after an unknown outcome. */
public sealed interface Once {

    Once NONE = new None();

    /** Without a key. */
    record None() implements Once {}

    /**
     * The client makes the key, if the cluster takes one.
     *
     * @param series the same for all writes of one key of the store
     */
    record Numbered(int series) implements Once {}

    /** The application has chosen the key. The write is never sent without it. */
    record Own(String id) implements Once {}
}
