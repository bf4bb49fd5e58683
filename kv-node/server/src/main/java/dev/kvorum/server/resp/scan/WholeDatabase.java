package dev.kvorum.server.resp.scan;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.order.OpenViews;
import dev.kvorum.server.resp.order.Portions;
import dev.kvorum.server.resp.order.Walks.Walk;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.value.Options;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has the leaders clear, count or list a connection's database at one moment. The command must run alone. Its futures
 * complete on the connection's loop, and fail with a {@link Refusal}.
 */
public record WholeDatabase(RespConnection connection, VisibleKeys visible) {

    /** A listing begins again if a node fails that keeps a part of it. */
    private static final int MAX_LISTINGS = 3;

    /** A larger transaction would hold up other writers for more than a second. */
    private static final int MAX_DELETED_AT_ONCE = 5_000;

    private static final Failed ABANDONED = Failed.notApplied(
            ErrorCode.TIMEOUT, "this flush was not run, because its client closed the connection while it waited");

    /** In other buckets, no transaction spans the shards. */
    public boolean isAvailable() {
        return visible.bucket().isOneUnit()
                && Objects.requireNonNull(connection.choices().founded()).has(Feature.DATABASE_LOCKS);
    }

    public Future<Answer> run(WholeCommand command) {
        return submit(command.keyIn(visible.bucket().keyNumber()), command.call())
                .compose(WholeDatabase::answerOf);
    }

    private Future<ClientReply> submit(Key key, Operation.Call call) {
        ClientRequest request = Options.NONE.request(
                visible.bucket(), key, call, connection.loop().config().requestTimeoutMs());
        Promise<ClientReply> replied = Promise.promise();
        connection.pipeline().submitAlone(request, replied::complete);
        return replied.future();
    }

    private static Future<Answer> answerOf(ClientReply reply) {
        return reply instanceof Failed failed
                ? Future.failedFuture(new Refusal(ErrorLines.of(failed)))
                : Future.succeededFuture(((ClientReply.Answered) reply).answer());
    }

    /**
     * Deletes the keys within a user's prefixes in one transaction, as a script would. Returns false if they are too
     * many for that, or if the command must be carried out key by key for another reason.
     *
     * @param databases the keys that the command covers
     */
    public Future<Boolean> deleteAtOnce(String command, List<VisibleKeys> databases, LeaderCounts counts) {
        Rights rights = visible.rights();
        if (rights == null || !isAvailable() || !visible.bucket().settings().isRedis()) {
            return Future.succeededFuture(false);
        }
        Future<Long> keys = Future.succeededFuture(0L);
        for (VisibleKeys each : databases) {
            keys = keys.compose(sum -> sum > MAX_DELETED_AT_ONCE
                    ? Future.succeededFuture(sum)
                    : new WholeDatabase(connection, each)
                            .countUnlessEmpty(counts)
                            .map(more -> sum + more));
        }
        return keys.compose(sum -> sum > MAX_DELETED_AT_ONCE
                ? Future.succeededFuture(false)
                : unlessAbandoned(() -> deleteAtOnce(command, rights)));
    }

    /**
     * Begins a step of a flush, unless it has waited behind others until a request timeout after its client's close.
     * That client may have written newer keys since. Refusing at the close itself would fail {@code nc}.
     */
    <T> Future<T> unlessAbandoned(Supplier<Future<T>> step) {
        long lastMs = connection.loop().nowMs() - connection.loop().config().requestTimeoutMs();
        return connection.presence().hadClosedAt(lastMs)
                ? Future.failedFuture(new Refusal(ErrorLines.of(ABANDONED)))
                : step.get();
    }

    /** Most databases are empty, which the leaders can tell without a view. */
    private Future<Long> countUnlessEmpty(LeaderCounts counts) {
        return counts.exact(visible.bucket().keyNumber())
                .compose(all ->
                        all.keys() == 0 && all.uncounted().isEmpty() ? Future.succeededFuture(0L) : countByListing());
    }

    private Future<Boolean> deleteAtOnce(String command, Rights rights) {
        var grant = new Grant(
                List.of(), rights.prefixes(Access.WRITE, visible.bucket().name()));
        var call = new Operation.Call(Words.of(command), List.of(), false, grant);
        return submit(WholeCommand.CLEAR.keyIn(visible.bucket().keyNumber()), call)
                .compose(reply -> isTooMuch(reply) ? Future.succeededFuture(Answer.NIL) : answerOf(reply))
                .map(Answer.OK::equals);
    }

    private static boolean isTooMuch(ClientReply reply) {
        return Portions.isTooLarge(reply)
                || (reply instanceof Failed failed
                        && failed.code() == ErrorCode.OVERLOADED
                        && failed.outcome() == Outcome.NOT_APPLIED);
    }

    /** Adds up the counts of the leaders. If one has none, it has them count first, and at last lists the keys. */
    public Future<Long> count(LeaderCounts counts) {
        if (!counts.covers(visible)) {
            return countByListing();
        }
        return sumOr(() -> counts.exact(visible.bucket().keyNumber())
                .compose(sum -> sum.uncounted().isEmpty() ? sumOr(this::countByListing) : countByListing()));
    }

    private Future<Long> sumOr(Supplier<Future<Long>> otherwise) {
        return run(WholeCommand.COUNT)
                .compose(sum -> sum instanceof Answer.Int(long keys) ? Future.succeededFuture(keys) : otherwise.get());
    }

    private Future<Long> countByListing() {
        var keys = new AtomicLong();
        return list(visible.commonPrefix(), KeyFilter.ANY, () -> {
                    keys.set(0);
                    return page -> keys.addAndGet(page.size());
                })
                .map(_ -> keys.get());
    }

    /**
     * Lists the visible keys with this prefix, in no order. The leaders may leave out those that do not match.
     *
     * @param fromStart gives the receiver of the pages, whenever the listing begins. That may throw a refusal
     */
    Future<Void> list(byte[] prefix, String pattern, Supplier<Consumer<List<Key>>> fromStart) {
        var filter = new KeyFilter(List.of(visible.bucket().key(prefix)), pattern, false);
        return connection.loop().walks().run(walk -> list(walk, filter, fromStart, 1));
    }

    private Future<Void> list(Walk walk, KeyFilter filter, Supplier<Consumer<List<Key>>> fromStart, int number) {
        return run(WholeCommand.PIN)
                .compose(pinned -> read(walk, connection.loop().views().open(pinned), filter, fromStart.get()))
                .compose(failed -> {
                    if (failed == null) {
                        return Future.succeededFuture();
                    }
                    return failed.code() == ErrorCode.QUORUM_UNAVAILABLE && number < MAX_LISTINGS
                            ? list(walk, filter, fromStart, number + 1)
                            : Future.failedFuture(new Refusal(ErrorLines.of(failed)));
                });
    }

    private Future<@Nullable Failed> read(Walk walk, OpenViews.Open view, KeyFilter filter, Consumer<List<Key>> pages) {
        Promise<@Nullable Failed> ended = Promise.promise();
        view.reader.list(
                filter,
                page -> {
                    try {
                        pages.accept(visible.among(page));
                    } catch (Refusal refusal) {
                        ended.tryFail(refusal);
                        return ViewReader.TOO_LARGE;
                    }
                    return connection.pipeline().isStopped()
                            ? Pipeline.STOPPED
                            : walk.mayGoOn() ? null : ViewReader.CROWDED;
                },
                ended::tryComplete);
        return ended.future().andThen(_ -> view.close());
    }
}
