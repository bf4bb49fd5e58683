package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Start;

/**
 * What a starting process knows about itself before it registers with the cluster: its identity, and whether its volume
 * has survived.
 */
public sealed interface Arrival {

    /** The identity that the process registers: its node, its volume and the feature level of its build. */
    Start start();

    /** The node starts with the data that it had before, or is new in the cluster and never had any. */
    record Kept(Start start) implements Arrival {}

    /** The node starts on a new volume, because its former one was wiped, damaged or found to be outdated. */
    record Anew(Start start) implements Arrival {}
}
