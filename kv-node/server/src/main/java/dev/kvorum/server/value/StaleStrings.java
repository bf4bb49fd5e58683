package dev.kvorum.server.value;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import io.vertx.core.Vertx;
import java.util.Objects;

/**
 * Repeats a read with R = 1 at the leader if it has found a string in chunks. The leader keeps chunks unchanged only
 * for the reads that it has seen. Used on one event loop.
 */
public record StaleStrings(Requests store, NodeView node) implements Requests {

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        if (request.levels().read() > 1 || !(request.operation() instanceof Operation.Read)) {
            store.submit(request, sink);
            return;
        }
        store.submit(request, reply -> {
            Sibling value =
                    reply instanceof ClientReply.Value read ? read.object().latest() : null;
            if (value != null && value.kind() == Kind.CHUNKED) {
                var again = new ClientRequest(
                        request.key(), request.operation(), Download.levels(node), null, 0, request.timeoutMs());
                Objects.requireNonNull(Vertx.currentContext()).runOnContext(_ -> store.submit(again, sink));
            } else {
                sink.reply(reply);
            }
        });
    }
}
