package dev.kvorum.client;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.ClientLoop;
import dev.kvorum.client.route.Homes;
import dev.kvorum.client.route.Target;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * One scan of the cluster's keys, node by node. A node lists only the slots whose home it is at that moment. So after
 * each page the scan asks that node whether any slot has got another home, and fails if so, because it could miss keys.
 */
final class Scan {

    private static final String START = "0";

    private final ClientLoop loop;
    private final Function<Request.Resp, Request> inBucket;
    private final long timeoutMs;
    private final String pattern;
    private final Function<List<Key>, Future<Void>> reader;
    private final Queue<Address> remaining = new ArrayDeque<>();
    private final Promise<Void> done = Promise.promise();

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
            Function<Request.Resp, Request> inBucket,
            long timeoutMs,
            String pattern,
            Function<List<Key>, Future<Void>> reader) {
        this.loop = loop;
        this.inBucket = inBucket;
        this.timeoutMs = timeoutMs;
        this.pattern = pattern;
        this.reader = reader;
    }

    Future<Void> run() {
        return homesAt(Target.ANY).compose(homes -> {
            if (!homes.isComplete()) {
                throw KvorumException.notApplied(ErrorCode.STARTING, "some slots have no home yet; scan again later");
            }
            homes.ranges().stream().map(Homes.Range::home).distinct().forEach(remaining::add);
            fetch(homes, START);
            return done.future();
        });
    }

    private void fetch(Homes homes, String cursor) {
        Target node = new Target.Only(remaining.element());
        Request.Resp request = Request.Resp.of(Request.Purpose.SCAN, "SCAN", cursor, "MATCH", pattern, "COUNT", "500");
        loop.call(node, inBucket.apply(request), timeoutMs, Page::of)
                .compose(page -> homesAt(node).compose(now -> deliver(page, homes, now)))
                .onComplete(next -> goOn(homes, next), done::fail);
    }

    private Future<String> deliver(Page page, Homes before, Homes now) {
        if (!now.ranges().equals(before.ranges())) {
            throw KvorumException.notApplied(ErrorCode.HOMES_CHANGED, "slots have got another home; scan again");
        }
        Future<Void> read = page.keys().isEmpty() ? Future.succeededFuture() : reader.apply(page.keys());
        return read.map(page.cursor());
    }

    private void goOn(Homes homes, String cursor) {
        if (cursor.equals(START)) {
            remaining.remove();
        }
        if (remaining.isEmpty()) {
            done.complete();
        } else {
            fetch(homes, cursor);
        }
    }

    private Future<Homes> homesAt(Target node) {
        return loop.call(node, Homes.QUESTION, timeoutMs, reply -> Homes.parse(((Reply.Bytes) reply).text()));
    }
}
