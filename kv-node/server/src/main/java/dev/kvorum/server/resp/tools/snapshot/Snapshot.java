package dev.kvorum.server.resp.tools.snapshot;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.order.LibraryFetch;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.snapshot.Selection;
import dev.kvorum.server.snapshot.SnapshotQuestion;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One moment of a bucket, for one connection. Nobody orders the writes of a quorum bucket, so that is cut twice. If
 * both cuts are equal, the first has every write that was acknowledged before the second began, and no later one.
 */
public final class Snapshot {

    private static final long MAX_IDLE_MS = 600_000;
    private static final long MAX_AGE_MS = 12 * 3_600_000L;
    private static final Words FUNCTIONS = Words.of("FUNCTION", "LIST");

    /**
     * What a client exports.
     *
     * @param databases all of a Redis bucket, or only one
     */
    @SuppressWarnings("ArrayRecordComponent") // subjects are never compared
    public record Subject(List<CurrentRing.Bucket> databases, byte[] prefix) {

        CurrentRing.Bucket bucket() {
            return databases.getFirst();
        }

        /** Those keys that also begin with one of the readable prefixes. */
        Selection within(List<byte[]> readable) {
            return new Selection(
                    databases.stream().map(CurrentRing.Bucket::keyNumber).toList(),
                    readable.stream()
                            .filter(other -> {
                                int common = Math.min(other.length, prefix.length);
                                return Arrays.equals(other, 0, common, prefix, 0, common);
                            })
                            .map(other -> other.length > prefix.length ? other : prefix)
                            .toList());
        }
    }

    final Subject subject;

    private final Moment moment;
    private final List<Moment> held = new ArrayList<>();
    private final long begunMs = Clock.nowMs();
    private long usedMs = begunMs;
    private Future<Void> taken;

    /** The cursor stays here, because it may name a key that the client must not see. */
    private Moment.Place place = Moment.Place.FIRST;

    private Moment.@Nullable Place nextPlace = Moment.Place.FIRST;
    private long page = -1;

    Snapshot(Subject subject, List<byte[]> readable, Supplier<Moment> moments) {
        this.subject = subject;
        this.moment = moments.get();
        held.add(moment);
        Future<Void> cut = moment.take();
        taken = (subject.bucket().isLed() ? cut : cut.compose(_ -> proveQuiet(moments.get(), subject.within(readable))))
                .onFailure(_ -> held.forEach(Moment::release));
    }

    private Future<Void> proveQuiet(Moment later, Selection keys) {
        held.add(later);
        return later.take()
                .compose(_ -> {
                    later.nowMs = moment.nowMs;
                    Future<List<Object>> first = content(moment, keys);
                    Future<List<Object>> second = content(later, keys);
                    return Future.all(first, second).map(_ -> first.result().equals(second.result()));
                })
                .andThen(_ -> later.release())
                .compose(isQuiet -> isQuiet
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                new Refusal("ERR bucket_changing clients are writing to the quorum bucket "
                                        + subject.bucket().name())));
    }

    private Future<List<Object>> content(Moment cut, Selection keys) {
        return cut.read(keyOfFunctions(), FUNCTIONS)
                .compose(libraries -> cut.digest(keys).map(digest -> List.of(libraries, digest)));
    }

    private Key keyOfFunctions() {
        return LibraryFetch.keyOf(subject.bucket(), "FUNCTION");
    }

    /** Completes when it can be read. */
    Future<Void> taken() {
        usedMs = Clock.nowMs();
        return taken;
    }

    /** Whether a further page follows, and the entries. The last page that was asked for can be asked for again. */
    Future<Answer> page(long number, List<byte[]> readable) {
        return taken().compose(_ -> {
            if (number == page + 1 && nextPlace != null) {
                page = number;
                place = nextPlace;
                nextPlace = null;
            } else if (number != page || number < 0) {
                throw new Refusal("ERR bad_request ask for the pages of a snapshot in order, from 0 to the last");
            }
            return moment.page(place, subject.within(readable), false).map(found -> {
                nextPlace = found.next();
                return Answer.array(nextPlace == null ? Answer.ZERO : Answer.ONE, found.content());
            });
        });
    }

    /** Runs a command that reads this key, or none. */
    Future<Answer> read(long database, byte @Nullable [] name, Words words) {
        if (database < 0 || database >= subject.databases().size()) {
            throw new Refusal("ERR bad_request the snapshot has no database " + database);
        }
        CurrentRing.Bucket bucket = subject.databases().get((int) database);
        Key key = name == null ? LibraryFetch.keyOf(bucket, words.name()) : bucket.key(name);
        return taken().compose(_ -> moment.read(key, words));
    }

    /** Keeps the homes from releasing it, unless it is too old. Returns whether it is still held. */
    boolean renew() {
        if (Clock.nowMs() - usedMs > MAX_IDLE_MS) {
            release("the snapshot has expired, because it was not read for " + MAX_IDLE_MS / 60_000 + " minutes");
        } else if (Clock.nowMs() - begunMs > MAX_AGE_MS) {
            release("the snapshot has expired after " + MAX_AGE_MS / 3_600_000 + " hours");
        }
        held.forEach(Moment::renew);
        return !taken.failed();
    }

    void release(String why) {
        held.forEach(Moment::release);
        taken = Future.failedFuture(new Refusal(SnapshotQuestion.LOST + why));
    }
}
