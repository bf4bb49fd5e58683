package dev.kvorum.server.resp.scan;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.node.scan.Listing.Found;
import dev.kvorum.core.node.scan.Recheck;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.RecheckShell;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Lists and counts the keys of the whole cluster for one command. Its futures complete on the connection's loop, and
 * fail with a {@link Refusal} if some keys cannot be listed. Unreadable keys are dropped before pages are cut, so that
 * no cursor holds the hash of one.
 */
public record ClusterWalk(RespConnection connection, ClusterKeys cluster, VisibleKeys visible)
        implements ScanPages.Lister {

    @Override
    public Future<Found> after(ScanPosition position, int limit) {
        if (!connection.loop().connections().contains(connection)) {
            return Future.failedFuture(new Refusal("ERR the connection is closed"));
        }
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Promise<Found> listed = Promise.promise();
        cluster.page(new ScanMessage.Wanted(visible.bucket().number(), visible.commonPrefix(), position, limit))
                .onFailure(failure -> loop.runOnContext(here -> listed.fail(failure)))
                .onSuccess(listing -> loop.runOnContext(here -> {
                    switch (listing) {
                        case Found found ->
                            listed.complete(new Found(
                                    visible.among(found.keys()), visible.among(found.disputed()), found.reached()));
                        case Listing.Unavailable(var failed) -> listed.fail(new Refusal(ErrorLines.of(failed)));
                    }
                }));
        return listed.future();
    }

    /** Counts the keys of the slots {@code first} to {@code last}. */
    public Future<Long> count(int first, int last) {
        Promise<Long> counted = Promise.promise();
        countOn(ScanPosition.before(first), last, 0, counted);
        return counted.future();
    }

    private void countOn(ScanPosition position, int last, long before, Promise<Long> counted) {
        if (position.slot() > last) {
            counted.complete(before);
            return;
        }
        after(position, ScanMessage.MOST_KEYS)
                .compose(found -> without(found.disputed(), any -> true).onSuccess(dead -> {
                    long live = found.keys().stream()
                            .filter(key -> key.slot() <= last && !dead.contains(key))
                            .count();
                    countOn(found.reached(), last, before + live, counted);
                }))
                .onFailure(counted::tryFail);
    }

    /** Reads the keys, and gives those that have no value, or one that is not wanted. */
    public Future<Set<Key>> without(List<Key> keys, Predicate<Sibling> wanted) {
        int timeoutMs = connection.loop().config().requestTimeoutMs();
        Recheck recheck = Recheck.byNewest(keys, visible.bucket().levels(), timeoutMs, wanted);
        return RecheckShell.run(recheck, connection.loop().requests(), failed -> new Refusal(ErrorLines.of(failed)));
    }
}
