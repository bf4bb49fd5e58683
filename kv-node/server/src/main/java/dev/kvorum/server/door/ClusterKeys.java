package dev.kvorum.server.door;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.scan.Listing;
import io.vertx.core.Future;

/** Lists the live keys of the whole cluster. Called on any thread; answers on any thread. */
@FunctionalInterface
public interface ClusterKeys {

    Future<Listing> page(ScanMessage.Wanted wanted);
}
