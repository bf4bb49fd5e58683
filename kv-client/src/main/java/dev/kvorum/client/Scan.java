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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One scan of the cluster's keys. Any node can list the whole cluster and continue from another node's cursor, so the
 * scan outlasts failovers and ring changes.
 *
 * <p>Nodes of release 0.1.0 do not know such cursors. While the feature level allows these nodes, the scan goes node by
 * node, and each lists only the slots whose home it is at that moment. After each page it then asks that node whether
 * any slot has got another home, and fails if so, because it could miss keys.
 */
final class Scan {

    private static final String START = "0";

    /** The cursor before the first slot. Unlike 0, it lists the whole cluster whatever {@code scanScope} says. */
    private static final String START_OF_CLUSTER = Long.toString(1L << 52);

    private static final Request STATE = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "INFO");

    /** Shown from feature level 9 on, which a cluster reaches only without nodes of release 0.1.0. */
    private static final String HAS_NO_OLD_NODES = "kvorum_idempotency:1";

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
        return loop.call(Target.ANY, STATE, timeoutMs, reply -> ((Reply.Bytes) reply).text())
                .compose(state -> {
                    if (!state.contains(HAS_NO_OLD_NODES)) {
                        return scanHomes();
                    }
                    hasOneSlot = state.contains("kvorum_slot_" + (bucket == null ? "" : bucket) + ":");
                    scanCluster(START_OF_CLUSTER);
                    return done.future();
                });
    }

    private void scanCluster(String cursor) {
        fetch(Target.ANY, cursor)
                .compose(page -> deliver(withoutRepeats(page)))
                .onComplete(
                        next -> {
                            if (next.equals(START)) {
                                done.complete();
                            } else {
                                scanCluster(next);
                            }
                        },
                        done::fail);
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

    private Future<Void> scanHomes() {
        return homesAt(Target.ANY).compose(homes -> {
            if (!homes.isComplete()) {
                throw KvorumException.notApplied(ErrorCode.STARTING, "some slots have no home yet; scan again later");
            }
            homes.ranges().stream().map(Homes.Range::home).distinct().forEach(remaining::add);
            scanHome(homes, START);
            return done.future();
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
                    return deliver(page);
                }))
                .onComplete(next -> goOn(homes, next), done::fail);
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
