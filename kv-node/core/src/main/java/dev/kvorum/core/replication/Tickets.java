package dev.kvorum.core.replication;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.LeaderMessage.Release;
import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Issues the tickets of the writes that this lane forwards to leaders, and releases their completion records once the
 * writes have ended. If a leader fails, it asks the next one what has become of them. The rules are 15 to 17 in {@code
 * docs/internals/leader.md}.
 */
final class Tickets {

    /** A release gets a message of its own if no further write has carried it within this time. */
    private static final int RELEASE_AFTER_MS = 100;

    /** Writes may be waiting for the room that so many bytes of replies take in the journal. */
    private static final int RELEASE_AT_ONCE_BYTES = 128 << 10;

    private static final int RELEASE_AT_TICK_BYTES = 16 << 10;

    private static final int FIRST_INQUIRY_MS = 20;
    private static final int LONGEST_INQUIRY_MS = 160;

    /** The tickets of one shard, so that a slow write delays no releases elsewhere. */
    private static final class Issued {
        /** The numbers from the lowest that may still be open. */
        final ArrayDeque<Long> numbers = new ArrayDeque<>(0);

        Term term = Term.NONE;
        Term promised = Term.NONE;
        long releasedBelow;
        long releasedMs;

        /** The replies that have come since the last release that named the open tickets. */
        long answeredBytes;
    }

    private final LaneState here;
    private final LongMap<ClientOperation> operations;
    private final Leading leading;

    /** Null for a shard to which nothing was forwarded, as for all shards of other lanes. */
    private final List<@Nullable Issued> byShard = new ArrayList<>();

    private final BitSet unreleased = new BitSet();

    Tickets(LaneState here, LongMap<ClientOperation> operations, Leading leading) {
        this.here = here;
        this.operations = operations;
        this.leading = leading;
    }

    /** The ticket names the last term that this node has heard of, as a replica or from a verdict. */
    Ticket issue(ForwardOperation write) {
        int shard = here.shardOf(write.request.key());
        Issued issued = issued(shard);
        Term promised = leading.promised(shard);
        if (!promised.equals(issued.promised)) {
            issued.promised = promised;
            issued.term = promised;
        }
        issued.numbers.add(write.id);
        unreleased.set(shard);
        return new Ticket(write.id, issued.term, here.remainingMs(write.deadlineMs), release(shard, issued));
    }

    void onAnswered(ForwardOperation write, long replyBytes) {
        int shard = here.shardOf(write.request.key());
        Issued issued = issued(shard);
        issued.answeredBytes += replyBytes;
        if (issued.answeredBytes >= RELEASE_AT_ONCE_BYTES) {
            releaseAnswered(shard, issued);
        }
    }

    /** Rule 29. One number stays, so that the usual release follows in case this one is lost. */
    private void releaseAnswered(int shard, Issued issued) {
        Long last = issued.numbers.peekLast();
        issued.numbers.removeIf(number -> operations.get(number) == null);
        List<Long> open = issued.numbers.stream().sorted().toList();
        if (last != null && open.isEmpty()) {
            issued.numbers.add(last);
        }
        issued.answeredBytes = 0;
        send(shard, new Release(here.nextId(), here.session(), SlotRange.of(here.ring(), shard), open));
    }

    private void send(int shard, Release release) {
        NodeId home = here.home(shard);
        if (here.self.equals(home)) {
            leading.release(release);
        } else if (home != null) {
            here.send(home, release);
        }
    }

    void onTerm(ForwardOperation write, Term term) {
        int shard = here.shardOf(write.request.key());
        Issued issued = issued(shard);
        issued.promised = leading.promised(shard);
        issued.term = term;
    }

    /** The leader of this term has told the write's reply. */
    void onCompleted(ForwardOperation write, Term term) {
        boolean mayPublish = Programs.isProgram(write.request.operation()) || here.audience.wantsEvents();
        if (mayPublish && write.ticket != null && !write.ticket.term().equals(term)) {
            here.audience.onFailedOver(write.ticket.cause());
        }
    }

    private Issued issued(int shard) {
        followSplits();
        Issued issued = byShard.get(shard);
        if (issued == null) {
            issued = new Issued();
            byShard.set(shard, issued);
        }
        return issued;
    }

    /** After a split both halves begin with all open tickets, because either may have their records. */
    private void followSplits() {
        int former = byShard.size();
        for (int added = former; added < here.ring().shards(); added++) {
            Issued parent = former == 0 ? null : byShard.get(added % former);
            Issued half = null;
            if (parent != null && !parent.numbers.isEmpty()) {
                half = new Issued();
                half.numbers.addAll(parent.numbers);
                unreleased.set(added);
            }
            byShard.add(half);
        }
    }

    private Release release(int shard, Issued issued) {
        while (!issued.numbers.isEmpty() && operations.get(issued.numbers.element()) == null) {
            issued.numbers.remove();
        }
        issued.releasedBelow = issued.numbers.isEmpty() ? here.nextId() : issued.numbers.element();
        issued.releasedMs = here.nowMs();
        return new Release(issued.releasedBelow, here.session(), SlotRange.of(here.ring(), shard));
    }

    /** If a release is lost, the records expire. */
    void onTick() {
        if (byShard.isEmpty()) {
            return;
        }
        followSplits();
        for (int shard = unreleased.nextSetBit(0); shard >= 0; shard = unreleased.nextSetBit(shard + 1)) {
            Issued issued = issued(shard);
            unreleased.set(shard, !issued.numbers.isEmpty());
            if (!issued.numbers.isEmpty() && here.nowMs() - issued.releasedMs >= RELEASE_AFTER_MS) {
                long former = issued.releasedBelow;
                Release release = release(shard, issued);
                if (release.id() > former || here.self.equals(here.home(shard))) {
                    send(shard, release);
                } else if (here.table().has(Feature.REPLY_ROOM)) {
                    releaseAnswered(shard, issued);
                }
            }
            if (issued.answeredBytes >= RELEASE_AT_TICK_BYTES) {
                releaseAnswered(shard, issued);
            }
        }
    }

    /** Asks the shard's present home, and sets a timer to ask again. Returns the verdict if this node can give it. */
    @Nullable
    Verdict inquire(ForwardOperation write) {
        write.inquiryMs = Math.clamp(2L * write.inquiryMs, FIRST_INQUIRY_MS, LONGEST_INQUIRY_MS);
        write.inquiresAtMs = here.nowMs() + write.inquiryMs;
        here.timers.at(write.inquiresAtMs, write.id, Timers.Cause.RETRY);
        Term term = Objects.requireNonNull(write.ticket).term();
        var inquiry = new Inquiry(
                write.id, here.self, here.session(), write.request.key().slot(), term);
        int shard = here.shardOf(write.request.key());
        if (!here.table().row(shard).replicas().contains(here.self)
                && !here.view().isLive(write.target)) {
            // An inquiry is passed on only once, and this node's choice of a home may be cut off from the leader too.
            NodeId relay = here.relayTo(write.target, shard);
            if (!relay.equals(here.home(shard))) {
                here.send(relay, inquiry);
            }
        }
        return verdictOrPassOn(inquiry);
    }

    void onInquiry(NodeId from, Inquiry inquiry) {
        Verdict verdict = from.equals(inquiry.asker()) ? verdictOrPassOn(inquiry) : leading.verdict(inquiry);
        if (verdict != null) {
            here.send(from, verdict);
        }
    }

    private @Nullable Verdict verdictOrPassOn(Inquiry inquiry) {
        int shard = here.ring().shardOf(inquiry.slot());
        if (leading.leads(shard)) {
            return leading.verdict(inquiry);
        }
        NodeId next = here.home(shard);
        Claim claim = here.homes.claim(shard);
        if (here.self.equals(next)) {
            // The other replicas may back a home that this node cannot reach.
            next = claim == null ? null : claim.relay(here.table().row(shard), here.view());
        }
        if (next != null && !next.equals(inquiry.asker())) {
            here.send(next, inquiry);
        }
        return null;
    }
}
