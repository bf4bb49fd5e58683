package dev.kvorum.sim.load;

import dev.kvorum.core.version.Version;

/**
 * What a client remembers of a key from its last answer.
 *
 * @param context the version that includes all values which the client has seen
 * @param stamp the highest timestamp in that answer
 * @param digest identifies the object that the client has seen; a conditional write can require that the key still has
 *     it
 */
record Session(Version context, long stamp, long digest) {}
