package dev.kvorum.sim.check;

import dev.kvorum.core.version.Version;

/**
 * A guarantee that a client got with an answer: a number of replicas hold this version of the key, or a later one.
 *
 * @param holders number of these replicas
 * @param madeUs virtual time at which the client got the answer
 * @param sinceUs a replica that lost unsynced data after this virtual time may have lost the version
 */
record Promise(Version version, int holders, long madeUs, long sinceUs) {

    /**
     * Whether every read of {@code replicasRead} out of {@code factor} replicas must see this version of the key. An
     * earlier answer told a client that {@code holders} replicas have the version, so it must if the two sets always
     * overlap.
     */
    boolean binds(int replicasRead, int factor) {
        return holders + replicasRead > factor;
    }
}
