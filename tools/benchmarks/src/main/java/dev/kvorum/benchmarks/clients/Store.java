package dev.kvorum.benchmarks.clients;

import io.vertx.core.Completable;

/**
 * Adapts the asynchronous client library of one database for the benchmark. Its methods are called on the load
 * generator's event loop, and must deliver their answers there.
 */
interface Store {

    /** Reads the key, and completes {@code answer} with whether it has a value. */
    void get(byte[] key, Completable<Boolean> answer);

    void put(byte[] key, byte[] value, Completable<Object> answer);

    /** Begins to disconnect, and does not wait for the end. */
    void close();
}
