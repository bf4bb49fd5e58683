package dev.kvorum.server.resp.scan;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Clear;
import dev.kvorum.core.lane.WatchMessage.ClearSince;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;

/** Asks the leaders of all shards at once to hide the keys of a database. It answers on the caller's event loop. */
public final class LeaderClears {
    /** No attempt begins after this time without a leader. A failover takes less, and many clients wait for 5 s. */
    private static final int LEADER_MS = 4_000;

    /** Other writes wait as long behind a long program. */
    private static final int BUSY_MS = 15_000;

    private static final int PAUSE_MS = 50;

    private final NodeView node;
    private final LeaderCounts shards;

    public LeaderClears(NodeView node) {
        this.node = node;
        this.shards = new LeaderCounts(node);
    }

    /** Whether leaders clear these keys. They know nothing of users' prefixes. */
    public boolean covers(VisibleKeys keys) {
        return keys.bucket().settings().isRedis()
                && keys.rights() == null
                && Objects.requireNonNull(node.founded()).has(Feature.CLEARING);
    }

    /**
     * Ends when all shards have answered. After a {@link Refusal}, some of them may be cleared.
     *
     * @param keyNumber that of one database, or the number that covers all
     */
    public Future<Void> clear(int keyNumber, Presence client) {
        return clear(keyNumber, SlotRange.ALL, Clock.nowMs(), client);
    }

    /**
     * Follows a transaction that has cleared the keys, and ends when the shards have put its marks, or have failed.
     * Until then, {@code INFO} and reads with R = 1 could still show the keys.
     */
    public Future<Void> awaitMarks(int keyNumber) {
        return Future.all(shards.shardsOf(keyNumber).stream()
                        .map(slots -> answerTo(new WatchMessage.Flush(slots)))
                        .toList())
                .mapEmpty();
    }

    private Future<WatchMessage.Answer> answerTo(WatchMessage.Question question) {
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Promise<WatchMessage.Answer> answered = Promise.promise();
        node.leaders().ask(question, answer -> loop.runOnContext(_ -> answered.complete(answer)));
        return answered.future();
    }

    /** The slots may have been split since the previous attempt. */
    private Future<Void> clear(int keyNumber, SlotRange within, long sinceMs, Presence client) {
        List<Future<Void>> each = shards.shardsOf(keyNumber).stream()
                .filter(within::overlaps)
                .map(slots -> ask(new Clear(slots, keyNumber, ClearSince.NONE), sinceMs, client))
                .toList();
        return Future.join(each).mapEmpty();
    }

    private Future<Void> ask(Clear question, long sinceMs, Presence client) {
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Presence.State state = client.state(Clock.nowMs());
        if (state == Presence.State.GONE) {
            return Future.failedFuture(
                    new Refusal("ERR timeout the client closed the connection while the node stalled,"
                            + " so some keys may be left"));
        } else if (state == Presence.State.IN_DOUBT) {
            return loop.owner().timer(PAUSE_MS).compose(_ -> ask(question, sinceMs, client));
        }
        return answerTo(question).compose(answer -> {
            if (answer instanceof WatchMessage.Cleared) {
                return Future.succeededFuture();
            }
            boolean isBusy = answer == Unanswered.OVERLOADED;
            if (answer instanceof ClearSince since && Clock.nowMs() - sinceMs < BUSY_MS) {
                return ask(new Clear(question.slots(), question.bucket(), since), sinceMs, client);
            }
            if (Clock.nowMs() - sinceMs >= (isBusy ? BUSY_MS : LEADER_MS)) {
                return Future.failedFuture(isBusy ? busy(question.slots()) : leaderless(question.slots()));
            }
            return loop.owner()
                    .timer(PAUSE_MS)
                    .compose(_ -> clear(question.bucket(), question.slots(), sinceMs, client));
        });
    }

    private static Refusal busy(SlotRange slots) {
        return new Refusal("ERR overloaded a long script or transaction is using " + named(slots)
                + ", so some keys may be left; send the command again");
    }

    private static Refusal leaderless(SlotRange slots) {
        return new Refusal("NOQUORUM quorum_unavailable the leader of " + named(slots)
                + " has not confirmed the command, so some keys may be left; send it again");
    }

    private static String named(SlotRange slots) {
        return "slots " + slots.first() + " to " + (slots.end() - 1);
    }
}
