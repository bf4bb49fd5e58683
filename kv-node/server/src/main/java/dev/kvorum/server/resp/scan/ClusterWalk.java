package dev.kvorum.server.resp.scan;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanMessage.Wanted;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.node.scan.Listing.Found;
import dev.kvorum.core.node.scan.Recheck;
import dev.kvorum.core.node.scan.Traversal;
import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.RecheckShell;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.order.Walks.Walk;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.value.Options;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Walks over the keys of the whole cluster for one command. Its futures complete on the connection's loop, and
 * fail with a {@link Refusal} if some keys cannot be listed. Unreadable keys are dropped before pages are cut, so that
 * no cursor holds the hash of one.
 */
public record ClusterWalk(RespConnection connection, ClusterKeys cluster, VisibleKeys visible)
        implements ScanPages.Lister {

    /** A reply to {@code KEYS} is held whole, because it begins with the number of keys. */
    static final int MAX_NAMES_BYTES = 16 << 20;

    private static final int NAME_OVERHEAD_BYTES = 32;
    private static final int DELETIONS_AT_ONCE = 128;
    private static final ScanPosition START = ScanPosition.before(0);

    @Override
    public Future<Found> after(ScanPosition position, int limit) {
        return page(wanted(position, limit), Traversal.ofSomePages());
    }

    private Wanted wanted(ScanPosition position, int limit) {
        return new Wanted(visible.bucket().keyNumber(), visible.commonPrefix(), position, limit);
    }

    private Future<Found> page(Wanted wanted, Traversal traversal) {
        if (connection.pipeline().isStopped()) {
            return Future.failedFuture(new Refusal("ERR the connection is closed"));
        }
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Promise<Found> listed = Promise.promise();
        cluster.page(wanted, traversal)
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

    /** Counts the keys of these slots by listing them. */
    public Future<Long> count(List<SlotRange> ranges) {
        return connection.loop().walks().run(walk -> {
            Promise<Long> counted = Promise.promise();
            countOn(walk, ranges.iterator(), new AtomicLong(), counted);
            return counted.future();
        });
    }

    private void countOn(Walk walk, Iterator<SlotRange> ranges, AtomicLong keys, Promise<Long> counted) {
        if (!ranges.hasNext()) {
            counted.complete(keys.get());
            return;
        }
        SlotRange slots = ranges.next();
        Function<Found, Future<Boolean>> counting = found -> live(found).map(live -> {
            keys.addAndGet(
                    live.stream().filter(key -> slots.contains(key.slot())).count());
            return found.reached().slot() < slots.end();
        });
        Wanted first = wanted(ScanPosition.before(slots.first()), ScanMessage.MAX_KEYS);
        each(walk, first, Traversal.upTo(slots.end()), counting)
                .onSuccess(_ -> countOn(walk, ranges, keys, counted))
                .onFailure(counted::fail);
    }

    /** All keys that match a pattern. They count towards the node's budget until the walk ends. */
    public Future<List<byte[]>> matching(byte[] pattern) {
        Glob glob = new Glob(pattern, Key.MAX_BYTES);
        Holding holding = new Holding(connection.loop().budget().clients());
        List<Key> names = new ArrayList<>();
        Consumer<List<Key>> pages = keys ->
                keys.stream().filter(key -> glob.matches(key.bytes())).forEach(key -> keep(key, names, holding));
        var whole = new WholeDatabase(connection, visible);
        Future<?> listed = whole.isAvailable()
                ? whole.list(prefixOf(pattern), KeyFilter.sent(pattern), () -> {
                    names.clear();
                    holding.release();
                    return pages;
                })
                : each(
                        new Wanted(visible.bucket().keyNumber(), prefixOf(pattern), START, ScanMessage.MAX_KEYS),
                        Traversal.upTo(Slots.COUNT),
                        found -> live(found).map(keys -> {
                            pages.accept(keys);
                            return true;
                        }));
        return listed.andThen(_ -> holding.release())
                .map(_ -> names.stream().sorted().map(Key::bytes).toList());
    }

    /** What all visible keys that match begin with, as far as older nodes can read it. */
    private byte[] prefixOf(byte[] pattern) {
        byte[] plain = Glob.prefixOf(pattern, KeyLimit.NARROW.maxBytes());
        byte[] common = visible.commonPrefix();
        return plain.length > common.length ? plain : common;
    }

    private static void keep(Key name, List<Key> names, Holding holding) {
        long bytes = holding.bytes() + name.bytes().length + NAME_OVERHEAD_BYTES;
        if (bytes > MAX_NAMES_BYTES) {
            throw new Refusal("ERR value_too_large the keys take more than " + MAX_NAMES_BYTES + " bytes; use SCAN");
        }
        if (!holding.tryResize(bytes)) {
            throw new Refusal(ErrorLines.NO_ROOM);
        }
        names.add(name);
    }

    /**
     * The next page with live keys. One that the end has cut short goes on at the start, so that the first and the last
     * keys are in as many pages as the others. It is empty only if the bucket is.
     */
    public Future<Found> nextKeys(ScanPosition from, int limit) {
        List<Key> keys = new ArrayList<>();
        Function<Found, Future<Boolean>> upToFrom = found -> live(found).map(more -> {
            more.stream()
                    .filter(key -> ScanPosition.behind(key).compareTo(from) <= 0)
                    .forEach(keys::add);
            return keys.isEmpty() && found.reached().compareTo(from) < 0;
        });
        return each(
                        wanted(from, limit),
                        Traversal.ofSomePages(),
                        found -> live(found).map(more -> !keys.addAll(more)))
                .compose(reached -> reached.isEnd() && keys.size() < limit
                        ? each(wanted(START, limit - keys.size()), Traversal.upTo(from.slot() + 1), upToFrom)
                        : Future.succeededFuture(reached))
                .map(reached -> new Found(keys, List.of(), reached));
    }

    /**
     * Deletes the keys page by page. After a failure, some of them may be gone. Commands for the same keys share walks,
     * because side by side each would delete every key again.
     */
    public Future<Void> clear() {
        return clear(new WholeDatabase(connection, visible)::unlessAbandoned);
    }

    /** Like {@link #clear()}, for a further database of a flush that has begun. */
    public Future<Void> clearToo() {
        return clear(Supplier::get);
    }

    private Future<Void> clear(Function<Supplier<Future<Void>>, Future<Void>> starter) {
        var begun = new AtomicLong();
        long startNs = System.nanoTime();
        return connection
                .loop()
                .walks()
                .runShared(
                        List.of(visible, connection.choices().options().chosen()),
                        walk -> starter.apply(() -> clear(walk, begun)))
                .onSuccess(_ -> {
                    if (begun.get() == 0) {
                        noteSharedDeletions(startNs);
                    }
                })
                .recover(failure -> begun.get() > 0 ? afterDeletions(failure) : Future.failedFuture(failure));
    }

    /** Has the leaders hide the keys of this database, or of all that the number covers, and delete them later. */
    public Future<Void> hide(LeaderClears leaders, int keyNumber) {
        long startNs = System.nanoTime();
        var whole = new WholeDatabase(connection, visible);
        WholeCommand command = keyNumber == visible.bucket().keyNumber() ? WholeCommand.CLEAR : WholeCommand.CLEAR_ALL;
        Supplier<Future<Void>> byShard = () -> leaders.clear(keyNumber, connection.presence());
        Future<Void> hidden = whole.isAvailable() && visible.bucket().crossSlot()
                ? whole.unlessAbandoned(() -> whole.run(command)).compose(_ -> leaders.awaitMarks(keyNumber))
                : connection.loop().walks().runShared(keyNumber, _ -> whole.unlessAbandoned(byShard));
        return hidden.onSuccess(_ -> noteSharedDeletions(startNs));
    }

    /**
     * Lists the next page while it deletes one. It ends only when no deletion is under way, even after a failure.
     * Disputed keys are deleted unread, because a read could miss a value that only one replica has. So a key is
     * deleted again while a replica lags behind its deletion.
     */
    private Future<Void> clear(Walk walk, AtomicLong begun) {
        var deleted = new AtomicReference<Future<Void>>(Future.succeededFuture());
        Function<Found, Future<Boolean>> deleting = found -> deleted.get().map(_ -> {
            begun.addAndGet(found.keys().size());
            deleted.set(delete(found.keys()));
            return true;
        });
        return each(walk, wanted(START, ScanMessage.MAX_KEYS), Traversal.upTo(Slots.COUNT), deleting)
                .eventually(deleted::get)
                .compose(_ -> deleted.get());
    }

    /** Another connection's walk may have deleted the keys, and a {@code WAIT} on this one must cover that too. */
    private void noteSharedDeletions(long startNs) {
        CurrentRing.Bucket bucket = visible.bucket();
        Levels levels = deletion(bucket.key(new byte[0])).levels();
        int replicas = bucket.settings().sloppy()
                ? 1
                : Math.min(levels.write(), bucket.levels().write());
        var achieved = new Achieved(replicas, 1, levels.durability(), 0, Achieved.Repair.NONE_NEEDED);
        SlotRange slots = Key.slotsOf(bucket.keyNumber());
        int factor =
                Objects.requireNonNull(connection.choices().founded()).ring().factor();
        connection.pipeline().writes().onWritten(slots.first(), slots.end() - 1, achieved, factor, startNs / 1_000_000);
    }

    /** The failure of a command that may have deleted keys. {@code BUSY} would promise that nothing was applied. */
    public static Future<Void> afterDeletions(Throwable failure) {
        return Future.failedFuture(
                failure instanceof Refusal refusal
                        ? new Refusal(refusal.line().replaceFirst("^BUSY ", "ERR "))
                        : failure);
    }

    private Future<Void> delete(List<Key> keys) {
        if (keys.isEmpty()) {
            return Future.succeededFuture();
        }
        int now = Math.min(keys.size(), DELETIONS_AT_ONCE);
        return Future.join(keys.subList(0, now).stream().map(this::delete).toList())
                .compose(deleted -> delete(keys.subList(now, keys.size())));
    }

    private ClientRequest deletion(Key key) {
        int timeoutMs = connection.loop().config().requestTimeoutMs();
        return Options.NONE
                .with(connection.choices().options().chosen())
                .request(visible.bucket(), key, new Operation.Delete(Condition.NONE), timeoutMs);
    }

    private Future<Void> delete(Key key) {
        Promise<ClientReply> answer = Promise.promise();
        connection.pipeline().submitOfWalk(deletion(key), answer::complete);
        return answer.future()
                .compose(reply -> reply instanceof ClientReply.Failed failed
                        ? Future.failedFuture(new Refusal(ErrorLines.of(failed)))
                        : Future.succeededFuture());
    }

    /** Gives {@code goesOn} one page after another, until it says false or the keys end. Returns how far it came. */
    private Future<ScanPosition> each(Wanted first, Traversal traversal, Function<Found, Future<Boolean>> goesOn) {
        return connection.loop().walks().run(walk -> each(walk, first, traversal, goesOn));
    }

    private Future<ScanPosition> each(
            Walk walk, Wanted first, Traversal traversal, Function<Found, Future<Boolean>> goesOn) {
        Promise<ScanPosition> ended = Promise.promise();
        Function<Found, Future<Boolean>> limited =
                found -> walk.mayGoOn() || found.reached().isEnd()
                        ? goesOn.apply(found)
                        : Future.failedFuture(new Refusal(
                                "BUSY overloaded too many commands are scanning whole buckets; try again later"));
        walkOn(first, traversal, limited, ended);
        return ended.future();
    }

    /** One promise serves all pages, because a chain of futures would grow with the bucket. */
    private void walkOn(
            Wanted wanted, Traversal traversal, Function<Found, Future<Boolean>> goesOn, Promise<ScanPosition> ended) {
        page(wanted, traversal)
                .compose(found -> goesOn.apply(found).onSuccess(wantsMore -> {
                    if (wantsMore && !found.reached().isEnd()) {
                        walkOn(wanted.rest(found.reached(), 0), traversal, goesOn, ended);
                    } else {
                        ended.complete(found.reached());
                    }
                }))
                .onFailure(ended::tryFail);
    }

    private Future<List<Key>> live(Found found) {
        return without(found.disputed(), any -> true)
                .map(dead ->
                        found.keys().stream().filter(key -> !dead.contains(key)).toList());
    }

    /** Reads the keys, and gives those that have no value, or one that is not wanted. */
    public Future<Set<Key>> without(List<Key> keys, Predicate<Sibling> wanted) {
        int timeoutMs = connection.loop().config().requestTimeoutMs();
        Recheck recheck = Recheck.byNewest(keys, visible.bucket().levels(), timeoutMs, wanted);
        return RecheckShell.run(recheck, connection.loop().requests(), failed -> new Refusal(ErrorLines.of(failed)));
    }
}
