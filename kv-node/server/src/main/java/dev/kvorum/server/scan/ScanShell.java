package dev.kvorum.server.scan;

import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.scan.ClusterScan;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.node.scan.ScanConfig;
import dev.kvorum.core.node.scan.ScanEffect;
import dev.kvorum.core.node.scan.ScanInput;
import dev.kvorum.core.node.scan.StoreRead;
import dev.kvorum.core.node.scan.Traversal;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the node's {@link ClusterScan} on the control loop. Workers read the store for it, one read at a time. */
public final class ScanShell implements ClusterKeys {

    private final Context context;
    private final NodeView node;
    private final ControlLinks links;
    private final ReplicaKeys own;
    private final ClusterScan machine;
    private final Map<Long, Promise<Listing>> clients = new HashMap<>();
    private long lastRequestId;

    public ScanShell(Context context, NodeView node, ControlLinks links, NodeStorage store) {
        this.context = context;
        this.node = node;
        this.links = links;
        this.own = new ReplicaKeys(node, store);
        this.machine = new ClusterScan(store.identity().nodeId(), ScanConfig.STANDARD, new SecureRandom().nextLong());
    }

    @Override
    public Future<Listing> page(ScanMessage.Wanted wanted, Traversal traversal) {
        Promise<Listing> client = Promise.promise();
        context.runOnContext(here -> {
            clients.put(++lastRequestId, client);
            step(new ScanInput.PageAsked(lastRequestId, wanted, traversal));
        });
        return client.future();
    }

    public void onMessage(NodeId from, ScanMessage message) {
        step(new ScanInput.Received(from, message));
    }

    /** The effects wait until the step has ended, because a future that is complete at once would step again. */
    private void step(ScanInput input) {
        List<ScanEffect> effects = new ArrayList<>();
        CurrentRing current = node.founded();
        if (current != null) {
            var observed = new ScanInput.Observed(current.ring(), current.state(), node.standing(), node.doubtsTime());
            machine.step(Clock.nowMs(), observed, effects::add);
        }
        machine.step(Clock.nowMs(), input, effects::add);
        effects.forEach(this::perform);
    }

    private void perform(ScanEffect effect) {
        switch (effect) {
            case ScanEffect.Send(NodeId to, ScanMessage message) -> links.send(to, new ControlMessage.Scan(message));
            case ScanEffect.ReadStore(StoreRead read) ->
                Workers.callInOrder(context, () -> own.read(read))
                        .onSuccess(listed -> step(new ScanInput.StoreAnswered(read, listed)))
                        .onFailure(unread -> step(new ScanInput.StoreFailed(read)));
            case ScanEffect.AskLeader asked ->
                node.leaders()
                        .ask(
                                asked.flush(),
                                answer -> context.runOnContext(here -> step(new ScanInput.FlushEnded(asked, answer))));
            case ScanEffect.Reply(long requestId, Listing listing) ->
                Objects.requireNonNull(clients.remove(requestId)).complete(listing);
            case ScanEffect.AwaitTick(int delayMs) ->
                context.owner().setTimer(delayMs, due -> step(new ScanInput.Tick()));
        }
    }
}
