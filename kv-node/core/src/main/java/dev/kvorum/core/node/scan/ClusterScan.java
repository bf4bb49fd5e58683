package dev.kvorum.core.node.scan;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanMessage.Ask;
import dev.kvorum.core.node.link.ScanMessage.Declined;
import dev.kvorum.core.node.link.ScanMessage.Listed;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.ScanInput.Observed;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.step.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists the keys of the whole cluster in the order of the slots, and reads small shards several at a time. It needs the
 * answers of a read quorum of each shard, because any single replica may have missed a write. Only a leader can know
 * that it has not. It also answers for this node's replicas.
 */
public final class ClusterScan implements Machine<ScanInput, ScanEffect> {
    static final int MAX_PAGES = 32;
    static final int MAX_READS = 64;

    /** The shards that all pages of this node together read at once. Each page may read one. */
    static final int SHARDS_AT_ONCE = 16;

    /** A flush takes longer than a read, so it begins earlier. */
    private static final int FLUSHES_AT_ONCE = 4 * SHARDS_AT_ONCE;

    /** While the open pages hold more keys than this, each ends after its next round. */
    static final int MAX_KEY_BYTES = 2 << 20;

    /** Also the longest pause before replicas that have declined are asked again. */
    static final int TICK_MS = 25;

    private final NodeId self;
    private final ScanConfig config;
    private final List<ScanReply> pages = new ArrayList<>();
    private @Nullable Observed node;
    private long lastId;
    private int reads;
    private boolean awaitsTick;

    /** @param firstId a random number, so that no late answer to an earlier process fits a request of this one */
    public ClusterScan(NodeId self, ScanConfig config, long firstId) {
        this.self = self;
        this.config = config;
        this.lastId = firstId;
    }

    @Override
    public void step(long nowMs, ScanInput input, Consumer<? super ScanEffect> out) {
        switch (input) {
            case Observed observed -> node = observed;
            case ScanInput.PageAsked asked -> onPageAsked(nowMs, asked, out);
            case ScanInput.Received(NodeId from, ScanMessage message) -> onMessage(nowMs, from, message, out);
            case ScanInput.StoreAnswered(StoreRead read, Listed listed) -> onRead(nowMs, read, listed, out);
            case ScanInput.StoreFailed(StoreRead read) ->
                onRead(nowMs, read, new Declined(read.ask().id()), out);
            case ScanInput.FlushEnded ended -> onFlushEnded(nowMs, ended, out);
            case ScanInput.Tick() -> onTick(nowMs, out);
        }
    }

    private void onPageAsked(long nowMs, ScanInput.PageAsked asked, Consumer<? super ScanEffect> out) {
        ScanReply page = new ScanReply(asked.requestId(), asked.wanted(), asked.traversal(), nowMs);
        pages.add(page);
        if (pages.size() > MAX_PAGES) {
            String detail = MAX_PAGES + " scans run on this node: ask again later";
            end(page, new Listing.Unavailable(Failed.notApplied(ErrorCode.OVERLOADED, detail)), out);
        } else {
            goOn(nowMs, page, out);
            awaitTick(out);
        }
    }

    private void onMessage(long nowMs, NodeId from, ScanMessage message, Consumer<? super ScanEffect> out) {
        switch (message) {
            case Ask ask -> onAsk(nowMs, from, ask, out);
            case Listed listed -> pageAwaiting(listed.id()).ifPresent(page -> onListed(nowMs, page, from, listed, out));
            case Declined(long id) ->
                pageAwaiting(id).ifPresent(page -> round(page, id).onDeclined(from));
        }
    }

    private void onListed(long nowMs, ScanReply page, NodeId from, Listed listed, Consumer<? super ScanEffect> out) {
        ScanRound round = round(page, listed.id());
        round.onListed(from, listed);
        if (round.hasEnough() && round.equals(page.roundAt(page.reached()))) {
            page.advance();
            goOn(nowMs, page, out);
        }
    }

    private void onFlushEnded(long nowMs, ScanInput.FlushEnded ended, Consumer<? super ScanEffect> out) {
        Traversal traversal = ended.asked().traversal();
        traversal.onFlushEnded(ended.asked().flush().slots(), ended.answer(), nowMs + TICK_MS);
        for (ScanReply page : List.copyOf(pages)) {
            if (page.traversal.equals(traversal)) {
                goOn(nowMs, page, out);
            }
        }
    }

    private void onTick(long nowMs, Consumer<? super ScanEffect> out) {
        awaitsTick = false;
        if (reads >= MAX_READS / 2) {
            pages.forEach(ScanReply::onCrowded);
        }
        for (ScanReply page : List.copyOf(pages)) {
            goOn(nowMs, page, out);
        }
        awaitTick(out);
    }

    // ---- as a replica

    private void onAsk(long nowMs, NodeId from, Ask ask, Consumer<? super ScanEffect> out) {
        if (ask.isRollCall()) {
            return;
        }
        if (reads >= MAX_READS || !votes(ask) || observed().doubtsTime()) {
            send(nowMs, from, new Declined(ask.id()), out);
            return;
        }
        reads++;
        Ring ring = observed().ring();
        int slot = ask.wanted().after().slot();
        int endSlot = (ask.wanted().isOfOneSlot() ? slot : ring.lastSlot(ring.shardOf(slot))) + 1;
        out.accept(new ScanEffect.ReadStore(new StoreRead(from, ask, endSlot, config)));
    }

    private void onRead(long nowMs, StoreRead read, ScanMessage answer, Consumer<? super ScanEffect> out) {
        reads--;
        // The shard may have moved away during the read, and then the answer could lack keys. Checking afterwards is
        // enough, because the shard's epoch changes before its data are deleted.
        send(
                nowMs,
                read.asker(),
                votes(read.ask()) ? answer : new Declined(read.ask().id()),
                out);
    }

    private boolean votes(Ask ask) {
        ScanPosition after = ask.wanted().after();
        if (node == null || node.standing().state() != NodeStanding.State.READY || after.isEnd()) {
            return false;
        }
        Row row = node.rowAt(after);
        return row.epoch() == ask.epoch() && row.voters().contains(self);
    }

    // ---- as the coordinator of a page

    private void goOn(long nowMs, ScanReply page, Consumer<? super ScanEffect> out) {
        boolean shouldEnd = page.hasAdvanced() && (page.ageMs(nowMs) > config.pageMs() || holdsTooMuch());
        if (page.isWhole() || (shouldEnd && !page.awaitsAnswers(nowMs))) {
            end(page, page.found(), out);
            return;
        }
        BucketSettings bucket = settings(page.rest().bucket());
        Failed refusal =
                bucket.isDeleted() ? Failed.deleted(bucket) : refusal(observed().rowAt(page.reached()), page, nowMs);
        if (refusal != null && !page.awaitsAnswers(nowMs)) {
            end(page, new Listing.Unavailable(refusal), out);
        } else if (refusal == null && !shouldEnd) {
            if (bucket.isLed()) {
                flush(nowMs, page, out);
            }
            read(nowMs, page, bucket, out);
        }
    }

    private boolean holdsTooMuch() {
        return pages.stream().mapToLong(ScanReply::keyBytes).sum() > MAX_KEY_BYTES;
    }

    private @Nullable Failed refusal(Row row, ScanReply page, long nowMs) {
        NodeStanding standing = observed().standing();
        if (row.loss() == Loss.POSSIBLE) {
            return Failed.notApplied(ErrorCode.POSSIBLE_LOSS, "shard " + row.shard() + " may have lost writes");
        }
        if (standing.state() == NodeStanding.State.RETIRED) {
            return Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "this node has left the cluster; ask another");
        }
        if (standing.refusal() != null || page.ageMs(nowMs) <= config.patienceMs()) {
            return standing.refusal();
        }
        if (page.wasCrowded()) {
            return Failed.notApplied(ErrorCode.OVERLOADED, "other scans keep the replicas busy: ask again later");
        }
        return Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "too few replicas of shard " + row.shard() + " answer");
    }

    /** In a leader bucket, an acknowledged write may be only in the journal, which no scan reads. */
    private void flush(long nowMs, ScanReply page, Consumer<? super ScanEffect> out) {
        Traversal traversal = page.traversal;
        boolean mayNameLeader = observed().state().featureLevel() >= Feature.KEY_COUNTS.level();
        int shards = traversal.takeAllFlushes() ? Slots.COUNT : likely(page, FLUSHES_AT_ONCE);
        for (SlotRange slots : nextShards(page, shards)) {
            if (traversal.needsFlush(slots.first(), nowMs)) {
                traversal.onFlushAsked(slots, nowMs + config.answerMs());
                WatchMessage.Question flush = mayNameLeader
                        ? new WatchMessage.FlushToList(slots, page.rest().bucket())
                        : new WatchMessage.Flush(slots);
                out.accept(new ScanEffect.AskLeader(traversal, flush));
            }
        }
    }

    /** A round that has failed is repeated only when the page has reached its shard. */
    private void read(long nowMs, ScanReply page, BucketSettings bucket, Consumer<? super ScanEffect> out) {
        for (SlotRange slots : nextShards(page, likely(page, Math.max(1, SHARDS_AT_ONCE / pages.size())))) {
            boolean isReached = slots.contains(page.reached().slot());
            ScanPosition from = isReached ? page.reached() : ScanPosition.before(slots.first());
            boolean isDue = isReached ? !page.awaitsAnswers(nowMs) : page.roundAt(from) == null;
            if (isDue
                    && observed().rowAt(from).loss() != Loss.POSSIBLE
                    && (!bucket.isLed() || page.traversal.isFlushed(slots.first()))) {
                ask(nowMs, page, from, slots, out);
            }
        }
    }

    /** How many shards the page will probably need, but at most so many. */
    private static int likely(ScanReply page, int most) {
        return Math.min(most, page.traversal.shardsFor(page.rest().limit()));
    }

    /** The wanted slots of at most so many shards, beginning with the one that the page has reached. */
    private List<SlotRange> nextShards(ScanReply page, int most) {
        if (page.rest().isOfOneSlot()) {
            return List.of(SlotRange.ofSlot(page.reached().slot()));
        }
        Ring ring = observed().ring();
        List<SlotRange> shards = new ArrayList<>();
        int slot = page.reached().slot();
        while (slot < page.traversal.endSlot() && shards.size() < most) {
            shards.add(SlotRange.of(ring, ring.shardOf(slot)));
            slot = shards.getLast().end();
        }
        return Collections.unmodifiableList(shards);
    }

    private void ask(long nowMs, ScanReply page, ScanPosition from, SlotRange slots, Consumer<? super ScanEffect> out) {
        Row row = observed().rowAt(from);
        Ask ask = new Ask(++lastId, row.epoch(), page.rest().rest(from, 0), page.traversal.markOf(from.slot()));
        NodeId leader = page.traversal.completeStore(from.slot(), row.epoch());
        if (leader != null && page.roundAt(from) != null) {
            page.traversal.onLeaderFailed(leader);
            leader = null;
        }
        List<NodeId> asked = (leader == null ? row.voters() : List.of(leader))
                .stream()
                        .filter(voter ->
                                ScanMessage.isKnownTo(observed().state().node(voter)))
                        .toList();
        SlotRange whole = from.compareTo(ScanPosition.before(slots.first())) == 0 ? slots : null;
        int needed = leader == null ? needed(row, ask.wanted().bucket()) : 1;
        var round = new ScanRound(ask.id(), whole, asked, needed, nowMs + config.answerMs());
        page.await(from, round);
        if (round.canGetEnough(nowMs)) {
            asked.forEach(replica -> send(nowMs, replica, ask, out));
        }
    }

    private int needed(Row row, int bucket) {
        int level = settings(bucket).read().of(observed().ring().factor());
        return row.loss() == Loss.ACCEPTED ? Math.min(level, row.voters().size()) : level;
    }

    private BucketSettings settings(int bucket) {
        return observed().state().buckets().get(Key.baseOf(bucket));
    }

    private Optional<ScanReply> pageAwaiting(long id) {
        return pages.stream().filter(page -> page.round(id) != null).findFirst();
    }

    private static ScanRound round(ScanReply page, long id) {
        return Objects.requireNonNull(page.round(id));
    }

    private void send(long nowMs, NodeId to, ScanMessage message, Consumer<? super ScanEffect> out) {
        if (to.equals(self)) {
            onMessage(nowMs, self, message, out);
        } else {
            out.accept(new ScanEffect.Send(to, message));
        }
    }

    private void awaitTick(Consumer<? super ScanEffect> out) {
        if (!awaitsTick && !pages.isEmpty()) {
            awaitsTick = true;
            out.accept(new ScanEffect.AwaitTick(TICK_MS));
        }
    }

    private Observed observed() {
        return Objects.requireNonNull(node, "a page is asked for only on a node that has a ring");
    }

    private void end(ScanReply page, Listing listing, Consumer<? super ScanEffect> out) {
        pages.remove(page);
        out.accept(new ScanEffect.Reply(page.requestId(), listing));
    }
}
