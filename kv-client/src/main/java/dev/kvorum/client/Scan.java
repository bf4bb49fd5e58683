package dev.kvorum.client;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Homes;
import dev.kvorum.client.route.Slots;
import dev.kvorum.client.route.Target;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One scan of the cluster's keys. Any node can list the whole cluster and continue from another node's cursor, so the
 * scan outlasts failovers and ring changes.
 *
 * <p>That needs a read quorum of each shard, and a feature level that excludes nodes of release 0.1.0. Otherwise the
 * scan goes on node by node, and each lists only the slots whose home it is at that moment. After each page it then
 * asks that node whether any slot has got another home, and fails if so, because it could miss keys.
 */
final class Scan {

    private static final String START = "0";

    /** The cursor before the first slot. Unlike 0, it lists the whole cluster whatever {@code scanScope} says. */
    private static final String START_OF_CLUSTER = Long.toString(1L << 52);

    private static final Request STATE = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "INFO");

    /** Shown from feature level 9 on, which a cluster reaches only without nodes of release 0.1.0. */
    private static final String HAS_NO_OLD_NODES = "kvorum_idempotency:1";

    /** A node waits seconds for a quorum, so the page's deadline may pass before the node refuses. */
    private static final Set<ErrorCode> OF_MISSING_QUORUM = Set.of(ErrorCode.QUORUM_UNAVAILABLE, ErrorCode.TIMEOUT);

    private final ClientLoop loop;
    private final @Nullable String bucket;
    private final long timeoutMs;
    private final String pattern;
    private final Function<List<Key>, Future<Void>> reader;
    private final Queue<Address> remaining = new ArrayDeque<>();
    private final Promise<Void> done = Promise.promise();
    private byte @Nullable [] lastKey;
    private boolean hasOneSlot;

    private record Page(String cursor, List<Key> keys) {

        static Page of(Reply reply) {
            List<Reply> both = ((Reply.Many) reply).elements();
            List<Reply> keys = ((Reply.Many) both.get(1)).elements();
            return new Page(
                    ((Reply.Bytes) both.get(0)).text(),
                    keys.stream()
                            .map(key -> Key.of(((Reply.Bytes) key).bytes()))
                            .toList());
        }
    }

    Scan(
            ClientLoop loop,
            @Nullable String bucket,
            long timeoutMs,
            String pattern,
            Function<List<Key>, Future<Void>> reader) {
        this.loop = loop;
        this.bucket = bucket;
        this.timeoutMs = timeoutMs;
        this.pattern = pattern;
        this.reader = reader;
    }

    Future<Void> run() {
        return state().compose(state -> {
            hasOneSlot = state.contains("kvorum_slot_" + (bucket == null ? "" : Slots.withoutDatabase(bucket)) + ":");
            if (state.contains(HAS_NO_OLD_NODES)) {
                scanCluster(START_OF_CLUSTER);
            } else {
                scanHomes();
            }
            return done.future();
        });
    }

    private Future<String> state() {
        return loop.call(Target.ANY, STATE, timeoutMs, reply -> ((Reply.Bytes) reply).text());
    }

    private void scanCluster(String cursor) {
        Future<Page> fetched = fetch(Target.ANY, cursor);
        fetched.compose(page -> deliver(withoutRepeats(page))).onComplete(next -> {
            if (fetched.failed() && homesMayAnswer(fetched.cause())) {
                fallBackOrFail(fetched.cause());
            } else if (next.failed()) {
                done.fail(next.cause());
            } else if (START.equals(next.result())) {
                done.complete();
            } else {
                scanCluster(next.result());
            }
        });
    }

    /**
     * A slow page or a draining node alone must not cost the scan its guarantee. The cluster's state speaks only for
     * the default bucket, and one node that is down leaves no quorum to a bucket that reads all replicas.
     */
    private void fallBackOrFail(Throwable failure) {
        state().compose(state -> state.contains("cluster_state:fail") ? Future.succeededFuture(true) : isNodeDown())
                .onComplete(lacksReplicas -> {
                    if (lacksReplicas.succeeded() && lacksReplicas.result()) {
                        scanHomes();
                    } else {
                        done.fail(failure);
                    }
                });
    }

    private Future<Boolean> isNodeDown() {
        return loop.call(Target.ANY, Homes.QUESTION, timeoutMs, reply -> ((Reply.Bytes) reply).text())
                .map(nodes -> nodes.contains(" disconnected"));
    }

    /** In a bucket with one slot, the home needs the quorum too. */
    private boolean homesMayAnswer(Throwable failure) {
        return !hasOneSlot && failure instanceof KvorumException known && OF_MISSING_QUORUM.contains(known.code());
    }

    /** A node that no longer finds a cursor's key lists that slot again. Within a slot, the keys ascend. */
    private Page withoutRepeats(Page page) {
        List<Key> fresh = new ArrayList<>();
        for (Key key : page.keys()) {
            byte[] bytes = key.shared();
            if (lastKey == null
                    || Arrays.compareUnsigned(bytes, lastKey) > 0
                    || (!hasOneSlot && Slots.of(bytes) != Slots.of(lastKey))) {
                fresh.add(key);
                lastKey = bytes;
            }
        }
        return new Page(page.cursor(), List.copyOf(fresh));
    }

    private void scanHomes() {
        homesAt(Target.ANY).onFailure(done::fail).onSuccess(homes -> {
            if (homes.isComplete()) {
                homes.ranges().stream().map(Homes.Range::home).distinct().forEach(remaining::add);
                scanHome(homes, START);
            } else {
                done.fail(KvorumException.notApplied(ErrorCode.STARTING, "not all slots are served; scan again later"));
            }
        });
    }

    private void scanHome(Homes homes, String cursor) {
        Target node = new Target.Only(remaining.element());
        fetch(node, cursor)
                .compose(page -> homesAt(node).compose(now -> {
                    if (!now.ranges().equals(homes.ranges())) {
                        throw KvorumException.notApplied(
                                ErrorCode.HOMES_CHANGED, "slots have moved to another node; scan again");
                    }
                    List<Key> fresh = page.keys().stream().filter(this::isNew).toList();
                    return deliver(new Page(page.cursor(), fresh));
                }))
                .onComplete(next -> goOn(homes, next), done::fail);
    }

    /** The cluster's cursor has delivered all keys up to {@code lastKey}, ordered by slot and then by bytes. */
    private boolean isNew(Key key) {
        if (lastKey == null) {
            return true;
        }
        int bySlot = Integer.compare(Slots.of(key.shared()), Slots.of(lastKey));
        return bySlot > 0 || (bySlot == 0 && Arrays.compareUnsigned(key.shared(), lastKey) > 0);
    }

    private void goOn(Homes homes, String cursor) {
        if (cursor.equals(START)) {
            remaining.remove();
        }
        if (remaining.isEmpty()) {
            done.complete();
        } else {
            scanHome(homes, cursor);
        }
    }

    private Future<Page> fetch(Target node, String cursor) {
        Request.Resp request = Request.Resp.of(Request.Purpose.SCAN, "SCAN", cursor, "MATCH", pattern, "COUNT", "500");
        return loop.call(node, bucket == null ? request : request.inBucket(bucket), timeoutMs, Page::of);
    }

    /** Gives the next cursor once the reader has taken the page. */
    private Future<String> deliver(Page page) {
        Future<Void> read = page.keys().isEmpty() ? Future.succeededFuture() : reader.apply(page.keys());
        return read.map(page.cursor());
    }

    private Future<Homes> homesAt(Target node) {
        return loop.call(node, Homes.QUESTION, timeoutMs, reply -> Homes.parse(((Reply.Bytes) reply).text()));
    }
}
