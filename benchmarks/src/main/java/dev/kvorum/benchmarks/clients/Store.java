package dev.kvorum.benchmarks.clients;

import io.vertx.core.Completable;

/**
 * An asynchronous client library that is connected to a store. Called on the load's event loop, where it also answers.
 */
interface Store {

    /** Answers whether the key has a value. */
    void get(byte[] key, Completable<Boolean> answer);

    void put(byte[] key, byte[] value, Completable<Object> answer);

    /** Begins to disconnect, and does not wait for the end. */
    void close();
}
