package dev.kvorum.server.resp.tools.tracking;

import dev.kvorum.core.node.tracking.Tracker;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.resp.connection.Acceptor;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Carries invalidations from a connection with {@code REDIRECT}, the <b>source</b>, to its <b>target</b>. Behind a load
 * balancer that is usually on another node, which may lose the source's node without a word. So a source reports once
 * a second, and a target is closed if one falls silent. Runs on the loop of the {@link Inquiries}.
 */
final class Redirections {

    /** A batch for another node ends with the delivery that reaches this size. */
    private static final int MAX_DELIVERY_BYTES = 512 << 10;

    private static final int SWEEP_MS = 500;
    private static final int MAX_SOURCES = 65_536;

    /** What has become of a delivery. */
    enum Result {
        DELIVERED,
        TARGET_GONE,
        UNKNOWN
    }

    /**
     * Where a source's deliveries go.
     *
     * @param node null for this one
     * @param sourceId new for each {@code REDIRECT}, because the last delivery of the connection's former one may
     *     arrive later, and would end the watch over this one
     */
    record Route(@Nullable NodeId node, long sourceId, long targetId) {}

    /** @param isLast whether the source ends the redirection */
    record Delivery(long sourceId, long targetId, String user, Invalidation content, boolean isLast) {

        static Delivery read(WireReader in) {
            return new Delivery(in.getVar(), in.getVar(), in.getText(), Invalidation.read(in), in.getByte() == 1);
        }

        void write(WireWriter out) {
            content.write(out.putVar(sourceId).putVar(targetId).putText(user));
            out.putByte(isLast ? 1 : 0);
        }
    }

    private record Queued(Delivery delivery, Promise<Result> done) {}

    /** @param heardMs by source, for those on other nodes */
    private record Target(RespConnection connection, Map<Long, Long> heardMs) {}

    private final Inquiries inquiries;
    private final List<Acceptor> loops;
    private final Map<Long, Target> targets = new HashMap<>();

    /** For each node to which a batch is on its way, what goes into the next. */
    private final Map<NodeId, ArrayDeque<Queued>> outboxes = new HashMap<>();

    private boolean isSweeping;

    Redirections(Inquiries inquiries, List<Acceptor> loops) {
        this.inquiries = inquiries;
        this.loops = loops;
        inquiries.serve(Topic.FIND_REDIRECT, this::onFind);
        inquiries.serve(Topic.INVALIDATE, this::onBatch);
    }

    /** Fails with a {@link Refusal} unless the user has a connection with that id. */
    Future<Route> find(long targetId, String user) {
        long sourceId = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        return findHere(targetId, user).compose(target -> {
            if (target.isPresent()) {
                return Future.succeededFuture(new Route(null, sourceId, targetId));
            }
            return inquiries
                    .ask(
                            inquiries.others(Scope.CLUSTER),
                            Topic.FIND_REDIRECT,
                            out -> out.putVar(sourceId).putVar(targetId).putText(user))
                    .map(answers -> new Route(finder(answers), sourceId, targetId));
        });
    }

    private static NodeId finder(Map<NodeId, WireReader> answers) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().getByte() == 1)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new Refusal("ERR The client ID you want redirect to does not exist"));
    }

    private Future<byte[]> onFind(WireReader in) {
        long sourceId = in.getVar();
        return findHere(in.getVar(), in.getText()).map(found -> {
            Optional<Target> taken = found.filter(target -> target.heardMs.size() < MAX_SOURCES);
            taken.ifPresent(target -> target.heardMs.put(sourceId, Clock.nowMs()));
            return new byte[] {(byte) (taken.isPresent() ? 1 : 0)};
        });
    }

    private Future<Optional<Target>> findHere(long id, String user) {
        List<Future<List<RespConnection>>> each = loops.stream()
                .map(acceptor -> Contexts.on(
                        acceptor.loop().context(),
                        () -> Future.succeededFuture(acceptor.connections().stream()
                                .filter(connection -> connection.client().id() == id && isOf(user, connection))
                                .toList())))
                .toList();
        return inquiries
                .here(Future.all(each))
                .map(_ -> each.stream()
                        .flatMap(found -> found.result().stream())
                        .findFirst()
                        .map(this::enlist));
    }

    private static boolean isOf(String user, RespConnection connection) {
        return connection.machine().isOpen()
                && connection.admission().visitor().verdict() == Verdict.ADMITTED
                && connection.admission().userName().equals(user);
    }

    private Target enlist(RespConnection connection) {
        if (!isSweeping) {
            isSweeping = true;
            inquiries.after(SWEEP_MS, this::sweep);
        }
        return targets.computeIfAbsent(connection.client().id(), _ -> new Target(connection, new HashMap<>()));
    }

    private void sweep() {
        long silentSinceMs = Clock.nowMs() - Tracker.MAX_STALE_MS;
        targets.values().removeIf(target -> {
            boolean lacksSource = target.heardMs.values().stream().anyMatch(ms -> ms < silentSinceMs);
            if (lacksSource) {
                Inquiries.execute(target.connection.loop().context(), target.connection::abort);
            }
            return lacksSource || !target.connection.channel().isActive();
        });
        isSweeping = !targets.isEmpty();
        if (isSweeping) {
            inquiries.after(SWEEP_MS, this::sweep);
        }
    }

    /** A source must await the result before it sends more, except for its last delivery. */
    Future<Result> send(Route route, String user, Invalidation content, boolean isLast) {
        NodeId node = route.node;
        var delivery = new Delivery(route.sourceId, route.targetId, user, content, isLast);
        if (node == null) {
            return deliver(delivery);
        }
        var queued = new Queued(delivery, Promise.promise());
        boolean isIdle = !outboxes.containsKey(node);
        outboxes.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(queued);
        if (isIdle) {
            sendBatch(node);
        }
        return queued.done.future();
    }

    private void sendBatch(NodeId node) {
        ArrayDeque<Queued> outbox = Objects.requireNonNull(outboxes.get(node));
        List<Queued> batch = new ArrayList<>();
        for (long bytes = 0; bytes < MAX_DELIVERY_BYTES && !outbox.isEmpty(); ) {
            batch.add(outbox.remove());
            bytes += 64L + batch.getLast().delivery.content.sizeBytes();
        }
        if (batch.isEmpty()) {
            outboxes.remove(node);
            return;
        }
        inquiries
                .ask(List.of(node), Topic.INVALIDATE, out -> out.putList(batch, each -> each.delivery.write(out)))
                .onComplete(asked -> {
                    WireReader answer = asked.succeeded() ? asked.result().get(node) : null;
                    batch.forEach(each ->
                            each.done.complete(answer == null ? Result.UNKNOWN : answer.getEnum(Result.values())));
                    sendBatch(node);
                });
    }

    private Future<byte[]> onBatch(WireReader in) {
        List<Future<Result>> results = new ArrayList<>();
        for (Delivery delivery : in.getList(1, Delivery::read)) {
            Target target = targets.get(delivery.targetId);
            if (target != null) {
                target.heardMs.computeIfPresent(delivery.sourceId, (_, _) -> delivery.isLast ? null : Clock.nowMs());
            }
            results.add(deliver(delivery));
        }
        return Future.all(results).map(_ -> Inquiries.bytes(out -> results.forEach(it -> out.putEnum(it.result()))));
    }

    private Future<Result> deliver(Delivery delivery) {
        Target target = targets.get(delivery.targetId);
        if (target == null) {
            return Future.succeededFuture(Result.TARGET_GONE);
        }
        RespConnection connection = target.connection;
        return inquiries
                .here(Contexts.on(
                        connection.loop().context(), () -> Future.succeededFuture(push(delivery, connection))))
                .otherwise(Result.UNKNOWN);
    }

    /** Either end may have changed its user. Then the target must not see the names, nor keep its cache. */
    private static Result push(Delivery delivery, RespConnection connection) {
        Invalidation shown =
                delivery.content.isEmpty() || isOf(delivery.user, connection) ? delivery.content : Invalidation.ALL;
        return connection.machine().isOpen() && shown.pushTo(connection) ? Result.DELIVERED : Result.TARGET_GONE;
    }
}
