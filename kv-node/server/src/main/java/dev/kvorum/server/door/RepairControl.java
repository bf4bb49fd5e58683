package dev.kvorum.server.door;

import dev.kvorum.core.repair.RepairProgress;
import io.vertx.core.Future;

/**
 * Lets the admin API watch a node's anti-entropy and shard copying, and start a full check. May be used from any
 * thread.
 */
public interface RepairControl {

    RepairProgress progress();

    /** How many keys anti-entropy has repaired on this node since the process started. */
    long repairedKeys();

    /**
     * Starts a full check. Completes as soon as {@link #progress} shows that the work has begun, not when it is done.
     */
    Future<Void> check();
}
