package dev.kvorum.server.door;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Capacity;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory list of a node's keys, for tests of key scans and counts. All keys count as being in one slot, and a
 * scan's cursor is an index into the list.
 */
public final class FakeKeys implements HomeKeys {

    private static final byte[] NOTHING = {};

    private final AtomicInteger fullCounts = new AtomicInteger();
    private volatile List<String> keys = List.of();
    private volatile boolean isDisputed;
    private volatile @Nullable Failed failure;

    public void become(List<String> now) {
        keys = now;
    }

    /** From now on, only some replicas list the keys of the cluster. */
    public void dispute() {
        isDisputed = true;
    }

    public void failWith(Failed failed) {
        failure = failed;
    }

    @Override
    public Future<Answer> page(int bucket, long cursor, int most, Wanted wanted) {
        Failed failed = failure;
        if (failed != null) {
            return Future.succeededFuture(new Answer.Refused(failed));
        }
        int end = (int) Math.min(keys.size(), cursor + most);
        List<byte[]> page = new ArrayList<>();
        for (String key : keys.subList((int) Math.min(end, cursor), end)) {
            byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
            if (wanted.test(bytes, new Sibling(new Dot(1, 1), Kind.BYTES, "", 0, 1, NOTHING, bytes))) {
                page.add(bytes);
            }
        }
        return Future.succeededFuture(new Answer.Page(page, end == keys.size() ? START : end));
    }

    /** Lists all keys after the position at once, as the keys of the whole cluster. */
    Future<Listing> list(ScanMessage.Wanted wanted) {
        Failed failed = failure;
        List<Key> rest = keys.stream()
                .map(key -> new Key(0, key.getBytes(StandardCharsets.UTF_8)))
                .filter(key -> ScanPosition.behind(key).compareTo(wanted.after()) > 0)
                .sorted(Key.STORE_ORDER)
                .toList();
        return Future.succeededFuture(
                failed == null
                        ? new Listing.Found(rest, isDisputed ? rest : List.of(), ScanPosition.before(Slots.COUNT))
                        : new Listing.Unavailable(failed));
    }

    /** How often all keys were counted, which on a real node reads them all. */
    public int fullCounts() {
        return fullCounts.get();
    }

    @Override
    public Future<Answer> count(int bucket, int first, int last, Predicate<byte[]> counted) {
        fullCounts.incrementAndGet();
        return estimate(bucket, counted);
    }

    @Override
    public Future<Answer> measure() {
        return Future.succeededFuture(new Answer.Measured(new Capacity.Stock(0, 0, 0)));
    }

    @Override
    public Future<Answer> estimateCluster(int bucket, Predicate<byte[]> counted) {
        return estimate(bucket, counted);
    }

    @Override
    public Future<Answer> estimate(int bucket, Predicate<byte[]> counted) {
        Failed failed = failure;
        long count = keys.stream()
                .filter(key -> counted.test(key.getBytes(StandardCharsets.UTF_8)))
                .count();
        return Future.succeededFuture(failed == null ? new Answer.Counted(count, 0, 0) : new Answer.Refused(failed));
    }
}
