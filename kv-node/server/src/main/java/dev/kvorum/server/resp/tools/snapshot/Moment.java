package dev.kvorum.server.resp.tools.snapshot;

import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.snapshot.HeldSnapshots;
import dev.kvorum.server.snapshot.Selection;
import dev.kvorum.server.snapshot.SnapshotQuestion;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * One cut of each shard of a bucket, which their homes hold. The cuts of a leader bucket are a joint cut, so all pass a
 * stage before any begins the next (rules T14 and T15). Its futures fail with a {@link Refusal}.
 */
final class Moment {

    /** Sends a question to a node, which may be this one. The answer is null if the node seems to be gone. */
    interface Homes {
        Future<@Nullable Answer> ask(NodeId home, long id, SnapshotQuestion question);
    }

    /** Where a page begins: in the shard with this place among the bucket's, and at this key unless it is the first. */
    record Place(int part, @Nullable Key key) {
        static final Place FIRST = new Place(0, null);
    }

    /** A page's content, and where the next begins; null after the last. */
    record Page(Answer content, @Nullable Place next) {}

    private record Part(int shard, NodeId home) {}

    private final long id = ThreadLocalRandom.current().nextLong();
    private final Homes homes;
    private final NodeView node;
    private final CurrentRing ring;
    private final boolean isJoint;
    private final List<Part> parts = new ArrayList<>();
    private final Map<NodeId, List<CutOrder>> orders = new TreeMap<>();
    private final Map<NodeId, Long> silentSinceMs = new HashMap<>();
    private boolean isReleased;

    /** The time by which values expire. */
    long nowMs;

    Moment(Homes homes, NodeView node, CurrentRing ring, CurrentRing.Bucket bucket, int closedMs) {
        this.homes = homes;
        this.node = node;
        this.ring = ring;
        this.isJoint = bucket.isLed() && !bucket.oneSlot();
        for (int shard = 0; shard < ring.state().shards().size(); shard++) {
            SlotRange slots = SlotRange.of(ring.ring(), shard);
            if (slots.overlaps(bucket.settings().slots())) {
                parts.add(new Part(shard, node.home(shard)));
                orders.computeIfAbsent(parts.getLast().home(), _ -> new ArrayList<>())
                        .add(new CutOrder(
                                shard,
                                slots,
                                ring.state().shards().get(shard).epoch(),
                                ring.state().weakestWrite(),
                                CutOrder.Extent.WHOLE,
                                isJoint ? closedMs : 0,
                                false,
                                bucket.number()));
            }
        }
    }

    Future<Void> take() {
        Future<Void> caughtUp = passAll(0);
        return isJoint ? caughtUp.compose(_ -> passAll(1)).compose(_ -> passAll(2)) : caughtUp.andThen(_ -> stamp());
    }

    private void stamp() {
        nowMs = node.clusterMs();
    }

    private Future<Void> passAll(int stage) {
        stamp();
        List<Future<Void>> all = new ArrayList<>();
        for (NodeId home : orders.keySet()) {
            Promise<Void> passed = Promise.promise();
            poll(home, stage, passed);
            all.add(passed.future());
        }
        return Future.all(all).mapEmpty();
    }

    private void poll(NodeId home, int stage, Promise<Void> passed) {
        List<CutOrder> sent = stage == 0 ? Objects.requireNonNull(orders.get(home)) : List.of();
        ask(home, new SnapshotQuestion.Pass(stage, sent))
                .onFailure(passed::fail)
                .onSuccess(answer -> {
                    if (answer.equals(Answer.ONE)) {
                        passed.complete();
                    } else {
                        poll(home, stage, passed);
                    }
                });
    }

    Future<Page> page(Place place, Selection keys, boolean isDigest) {
        Part part = parts.get(place.part());
        return ask(part.home(), new SnapshotQuestion.Page(part.shard(), nowMs, keys, place.key(), isDigest))
                .map(answer -> {
                    List<Answer> both = ((Answer.Array) answer).elements();
                    if (both.getFirst() instanceof Answer.Bulk(byte[] key)) {
                        return new Page(both.getLast(), new Place(place.part(), Key.read(new WireReader(key))));
                    }
                    int next = place.part() + 1;
                    return new Page(both.getLast(), next < parts.size() ? new Place(next, null) : null);
                });
    }

    /** A number that differs once any of these keys was written. */
    Future<Long> digest(Selection keys) {
        Promise<Long> whole = Promise.promise();
        digest(keys, Place.FIRST, 0, whole);
        return whole.future();
    }

    private void digest(Selection keys, Place place, long before, Promise<Long> whole) {
        page(place, keys, true).onFailure(whole::fail).onSuccess(page -> {
            long sum = before + ((Answer.Int) page.content()).value();
            Place next = page.next();
            if (next == null) {
                whole.complete(sum);
            } else {
                digest(keys, next, sum, whole);
            }
        });
    }

    Future<Answer> read(Key key, Words words) {
        Part part = parts.size() == 1 ? parts.getFirst() : parts.get(ring.ring().shardOf(key.slot()));
        return ask(part.home(), new SnapshotQuestion.Read(part.shard(), nowMs, key, words));
    }

    private Future<Answer> ask(NodeId home, SnapshotQuestion question) {
        if (isReleased) {
            return Future.failedFuture(new Refusal(SnapshotQuestion.LOST + "the snapshot was released"));
        }
        return homes.ask(home, id, question).map(answer -> checked(home, answer));
    }

    private Answer checked(NodeId home, @Nullable Answer answer) {
        if (answer == null) {
            long silentMs = Clock.nowMs() - silentSinceMs.computeIfAbsent(home, _ -> Clock.nowMs());
            String code = silentMs > HeldSnapshots.LEASE_MS / 2 ? SnapshotQuestion.LOST : "TRYAGAIN timeout ";
            throw new Refusal(code + nameOf(home) + " does not answer");
        }
        silentSinceMs.remove(home);
        if (answer instanceof Answer.Failure(String line) && line.startsWith(SnapshotQuestion.LOST)) {
            throw new Refusal(
                    SnapshotQuestion.LOST + nameOf(home) + " " + line.substring(SnapshotQuestion.LOST.length()));
        }
        return answer;
    }

    private String nameOf(NodeId home) {
        RingNode known = ring.ring().node(home);
        return "node " + (known == null ? home.shortName() : known.name());
    }

    void renew() {
        tell(new SnapshotQuestion.Renew());
    }

    void release() {
        tell(new SnapshotQuestion.Release());
        isReleased = true;
    }

    private void tell(SnapshotQuestion news) {
        if (!isReleased) {
            orders.keySet().forEach(home -> homes.ask(home, id, news));
        }
    }
}
