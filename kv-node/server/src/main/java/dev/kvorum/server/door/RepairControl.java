package dev.kvorum.server.door;

import dev.kvorum.core.repair.RepairProgress;
import io.vertx.core.Future;

/** How the admin API sees and starts the repair work of a node. For any thread. */
public interface RepairControl {

    RepairProgress progress();

    /** How many keys anti-entropy has repaired on this node since the process started. */
    long repairedKeys();

    /** Begins to compute the hash tree anew from the objects. Completes when {@link #progress} shows that. */
    Future<Void> check();
}
