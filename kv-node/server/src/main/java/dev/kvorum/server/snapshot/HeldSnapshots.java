package dev.kvorum.server.snapshot;

import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.data.Cuts;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.transfer.SlotExport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's parts of the snapshots of exports. It takes the same cuts as for a backup, and releases them when nobody
 * asks any more, or the disk is nearly full. For one event loop.
 */
public final class HeldSnapshots {

    /** A snapshot about which no question has come for so long is released. */
    public static final int LEASE_MS = 30_000;

    /** Each keeps the table files and memtables of its moment. */
    private static final int MAX_SNAPSHOTS = 8;

    private static final int MAX_OF_BUCKET = 4;
    private static final int MAX_CATCH_UPS = 16;
    private static final int POLL_MS = 500;

    /** After a snapshot is taken or lost, the next waits for so many times its duration. */
    private static final int REST_FACTOR = 2;

    /** The same, in addition, for the time in which it has held writes. */
    private static final int CLOSING_REST_FACTOR = 4;

    private static final int CLOSING = 1;

    /** Reads from a shard on a worker thread. */
    private interface Reading {
        Answer from(PinnedShard shard) throws IOException;
    }

    private final Context context;
    private final NodeView node;
    private final Cuts cuts;
    private final BooleanSupplier isNearlyFull;
    private final Map<Long, Held> byId = new HashMap<>();
    private long restUntilMs = Long.MIN_VALUE;

    /** The cuts of backups count upwards. */
    private long lastCut;

    public HeldSnapshots(Context context, NodeView node, Cuts cuts, BooleanSupplier isNearlyFull) {
        this.context = context;
        this.node = node;
        this.cuts = cuts;
        this.isNearlyFull = isNearlyFull;
    }

    public Future<Answer> answer(long id, SnapshotQuestion question) {
        if (question instanceof SnapshotQuestion.Pass(int stage, List<CutOrder> orders)
                && stage == 0
                && !byId.containsKey(id)) {
            String obstacle = begin(id, orders);
            if (obstacle != null) {
                return Future.succeededFuture(lost(obstacle));
            }
        }
        Held held = byId.get(id);
        if (held == null) {
            return Future.succeededFuture(lost("has restarted, or has not heard of the export for too long"));
        }
        held.heardMs = Clock.nowMs();
        return switch (question) {
            case SnapshotQuestion.Pass pass -> held.pass(pass.stage());
            case SnapshotQuestion.Page page -> held.read(page.shard(), shard -> shard.page(page));
            case SnapshotQuestion.Read read -> held.read(read.shard(), shard -> shard.read(read));
            case SnapshotQuestion.Renew() -> Future.succeededFuture(Answer.OK);
            case SnapshotQuestion.Release() -> {
                forget(id, held);
                yield Future.succeededFuture(Answer.OK);
            }
        };
    }

    /** Returns why it cannot, if so. */
    private @Nullable String begin(long id, List<CutOrder> orders) {
        CurrentRing founded = node.founded();
        int number = orders.getFirst().exported();
        if (founded == null || number >= founded.buckets().size()) {
            return "does not know the bucket yet";
        } else if (byId.size() >= MAX_SNAPSHOTS
                || byId.values().stream().filter(held -> held.number == number).count() >= MAX_OF_BUCKET) {
            return "holds too many snapshots for other exports";
        } else if (byId.values().stream().anyMatch(Held::isBeingTaken)) {
            return "is taking a snapshot for another export";
        }
        Held first = byId.values().stream()
                .filter(each -> each.number == number && each.awaitsProof && each.whyLost == null)
                .findAny()
                .orElse(null);
        if (first != null) {
            first.awaitsProof = false;
        } else if (Clock.nowMs() < restUntilMs) {
            return "rests after a snapshot";
        }
        Held held = new Held(number, founded.buckets().get(number), orders);
        held.awaitsProof = first == null && !held.bucket.isLed();
        byId.put(id, held);
        held.timer = context.owner().setPeriodic(1_000, _ -> {
            if (Clock.nowMs() - held.heardMs > LEASE_MS) {
                forget(id, held);
            } else if (isNearlyFull.getAsBoolean()) {
                held.lose("has given up the snapshot, because its disk is nearly full");
            }
        });
        held.goOn();
        return null;
    }

    private void forget(long id, Held held) {
        byId.remove(id);
        context.owner().cancelTimer(held.timer);
        held.lose("has released the snapshot");
    }

    private void rest(int factor, long sinceMs) {
        long nowMs = Clock.nowMs();
        restUntilMs = Math.max(restUntilMs, nowMs) + factor * (nowMs - sinceMs + 1);
    }

    private static Answer lost(String why) {
        return Answer.error(SnapshotQuestion.LOST + why);
    }

    private final class Held {
        final int number;
        long heardMs;
        long timer;

        /** A second cut proves that a quorum bucket is quiet. It follows at once, and the rest is for both. */
        boolean awaitsProof;

        private final BucketSettings bucket;
        private final List<CutOrder> orders;
        private final List<Cuts.Asked> asked = new ArrayList<>();
        private final Map<Integer, PinnedShard> pinned = new HashMap<>();
        private final long begunMs = Clock.nowMs();
        private Promise<Void> news = Promise.promise();
        private int stage;
        private int passed;
        private long closedAtMs;
        private @Nullable String whyLost;

        Held(int number, BucketSettings bucket, List<CutOrder> orders) {
            this.number = number;
            this.bucket = bucket;
            this.orders = orders;
        }

        boolean isBeingTaken() {
            return whyLost == null && pinned.size() < orders.size();
        }

        Future<Answer> pass(int wanted) {
            if (wanted == stage + 1 && passed == orders.size() && isBeingTaken()) {
                restIfClosed();
                stage = wanted;
                passed = 0;
                news = Promise.promise();
                closedAtMs = Clock.nowMs();
                asked.forEach(cuts::resume);
            }
            if (whyLost != null || passed == orders.size()) {
                return Future.succeededFuture(progress(wanted));
            }
            Promise<Void> poll = Promise.promise();
            long late = context.owner().setTimer(POLL_MS, _ -> poll.tryComplete());
            news.future().onComplete(_ -> poll.tryComplete());
            return poll.future().map(_ -> {
                context.owner().cancelTimer(late);
                news = Promise.promise();
                return progress(wanted);
            });
        }

        private Answer progress(int wanted) {
            if (whyLost != null) {
                return lost(whyLost);
            }
            return stage == wanted && passed == orders.size() ? Answer.ONE : Answer.ZERO;
        }

        private void restIfClosed() {
            if (stage == CLOSING && whyLost == null) {
                rest(CLOSING_REST_FACTOR, closedAtMs);
            }
        }

        void goOn() {
            while (whyLost == null && asked.size() < Math.min(orders.size(), passed + MAX_CATCH_UPS)) {
                CutOrder order = orders.get(asked.size());
                Cuts.Asked cut = cuts.take(--lastCut, order, () -> context.runOnContext(_ -> onPassed()));
                asked.add(cut);
                Workers.resultOf(cut.end(), context).onSuccess(ended -> onEnded(order, ended));
            }
            if (passed == orders.size()) {
                news.tryComplete();
            }
        }

        private void onPassed() {
            passed++;
            goOn();
        }

        private void onEnded(CutOrder order, Cuts.Cut cut) {
            SlotExport pin = cut.export();
            if (cut.result() instanceof CutResult.Taken taken && pin != null) {
                pinned.put(order.shard(), new PinnedShard(pin, order.slots(), taken.marks(), bucket));
                if (whyLost == null && !isBeingTaken()) {
                    rest(REST_FACTOR, begunMs);
                }
                onPassed();
            } else if (cut.result().equals(CutResult.Refused.LACKS_REPLICAS)) {
                lose("lacks replicas or a leader for shard " + order.shard());
            } else if (cut.result().equals(CutResult.Refused.REOPENED)) {
                lose("has held writes for " + order.closedMs() + " ms, but not all shards got ready");
            } else {
                lose("was interrupted by a move, a new leader or a backup of shard " + order.shard());
            }
        }

        Future<Answer> read(int shard, Reading reading) {
            PinnedShard from = pinned.get(shard);
            if (whyLost != null || from == null) {
                return Future.succeededFuture(lost(whyLost != null ? whyLost : "has no snapshot of shard " + shard));
            }
            return Workers.call(context.owner(), () -> {
                try {
                    return reading.from(from);
                } catch (IOException unread) {
                    return lost("cannot read its disk: " + unread.getMessage());
                }
            });
        }

        /** Only the first call counts. Closing may delete table files, so it does not run on the event loop. */
        void lose(String why) {
            if (whyLost != null) {
                return;
            }
            restIfClosed();
            if (isBeingTaken()) {
                rest(REST_FACTOR, begunMs);
            }
            whyLost = why;
            for (Cuts.Asked cut : asked) {
                if (!cut.end().isDone()) {
                    cuts.drop(cut);
                }
                Workers.resultOf(cut.end(), context).onSuccess(ended -> {
                    SlotExport pin = ended.export();
                    if (pin != null) {
                        var _ = Workers.run(context.owner(), pin::close);
                    }
                });
            }
            news.tryComplete();
        }
    }
}
