package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Journal.Completion;
import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.LeaderMessage.Release;
import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The completion records in one leader's journal, as in RIFL (Lee et al., 2015). A record holds the reply to a
 * forwarded write, from the round of that write until its sender releases it. So every later leader can tell the sender
 * whether the write has taken effect (rules 15 to 17).
 */
public final class Completions {

    /** Below feature level 18, a write with a larger reply leaves no record. */
    private static final int MAX_REPLY_BYTES = 64 << 10;

    /** Beyond these sizes a write waits, or below that level leaves no record. */
    private static final int MAX_SHARD_BYTES = 1 << 20;

    private static final int MAX_LANE_BYTES = 2 << 20;

    /** Each sender may always have so much, because the rest may belong to a dead one. */
    private static final int LEAST_SENDER_BYTES = 16 << 10;

    private static final byte[] APART = new byte[0];

    /** About the heap for a record without its reply. */
    private static final int RECORD_BYTES = 48;

    /** Records outlast their sender's wait by this and an eighth, because clocks run at different rates. */
    private static final int MARGIN_MS = 1_000;

    private static final class Sender {
        final ArrayDeque<Completion> completions = new ArrayDeque<>();
        final long session;
        long unknownUpTo;
        long keptUntilMs;
        long bytes;

        Sender(long session) {
            this.session = session;
        }

        boolean isEmpty() {
            return completions.isEmpty() && unknownUpTo == 0;
        }
    }

    final LargeReplies large;

    private final Leadership leadership;
    private final Rounds rounds;
    private final LaneState here;
    private final Map<Long, Sender> bySession = new LinkedHashMap<>();

    /** For each session, the ticket number up to which no write may run any more in this term. */
    private final Map<Long, Long> revoked = new HashMap<>();

    private List<Journal.Sender> decided = List.of();
    private Achieved achieved = Achieved.NOTHING;
    private long bytes;
    private boolean isRoomAwaited;

    Completions(Leadership leadership, Rounds rounds, JournalRecords records) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.here = leadership.here;
        this.large = new LargeReplies(here, records);
    }

    boolean isEmpty() {
        return bySession.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    void adopt(Journal journal) {
        for (Journal.Sender adopted : journal.senders()) {
            Sender sender = sender(adopted.session(), adopted.keepMs());
            sender.unknownUpTo = adopted.unknownUpTo();
            for (Completion completion : adopted.completions()) {
                if (completion.reply().length > 0 || large.claim(sender.session, completion.number())) {
                    keep(sender, completion);
                }
            }
        }
        large.dropUnclaimed();
    }

    /** Rule 15. */
    public boolean admits(Ticket ticket) {
        return ticket.term().equals(leadership.term)
                && (revoked.isEmpty() || ticket.number() > revoked.getOrDefault(ticket.session(), 0L));
    }

    /** Rule 28. If this returns false the write must wait, and the leader resumes when there may be room. */
    public boolean hasRoomFor(@Nullable Ticket ticket, ClientReply reply) {
        if (ticket == null || !here.table().has(Feature.REPLY_ROOM)) {
            return true;
        }
        long session = ticket.session();
        Sender sender = isFull() ? bySession.get(session) : null;
        boolean fits = isLarge(reply) ? large.hasRoomFor(session) : sender == null || sender.bytes < LEAST_SENDER_BYTES;
        isRoomAwaited |= !fits;
        return fits;
    }

    private boolean isFull() {
        return bytes > MAX_SHARD_BYTES || leadership.lane.completionBytes > MAX_LANE_BYTES;
    }

    private boolean isLarge(ClientReply reply) {
        return LargeReplies.sizeOf(reply) > here.charges.memory().inlineReplyBytes();
    }

    /** Rule 16: puts the reply into the next round, and returns its number. */
    public long add(Key inSlot, @Nullable NodeId forwarder, Ticket ticket, int prolongedMs, ClientReply reply) {
        long waitMs = (long) ticket.waitMs() + prolongedMs;
        Sender sender = sender(ticket.session(), waitMs + waitMs / 8 + MARGIN_MS);
        byte[] encoded = encodeIfFits(reply);
        if (encoded == null) {
            sender.unknownUpTo = Math.max(sender.unknownUpTo, ticket.number());
        } else if (isLarge(reply) && here.table().has(Feature.REPLY_ROOM)) {
            large.add(inSlot, forwarder, ticket, encoded);
            keep(sender, new Completion(ticket.number(), APART));
        } else {
            keep(sender, new Completion(ticket.number(), encoded));
        }
        return rounds.want();
    }

    private byte @Nullable [] encodeIfFits(ClientReply reply) {
        boolean hasWaited = here.table().has(Feature.REPLY_ROOM);
        long sizeBytes = LargeReplies.sizeOf(reply);
        if (hasWaited ? sizeBytes > LargeReplies.MAX_BYTES : isFull() || sizeBytes > 8L * MAX_REPLY_BYTES) {
            return null;
        }
        WireWriter out = new WireWriter((int) (sizeBytes + sizeBytes / 64) + 32);
        RequestCodec.write(reply, out);
        return !hasWaited && out.size() > MAX_REPLY_BYTES ? null : out.toBytes();
    }

    private Sender sender(long session, long keepMs) {
        Sender sender = bySession.computeIfAbsent(session, Sender::new);
        sender.keptUntilMs = Math.max(sender.keptUntilMs, here.nowMs() + keepMs);
        return sender;
    }

    private void keep(Sender sender, Completion completion) {
        sender.completions.add(completion);
        sender.bytes += RECORD_BYTES + completion.reply().length;
        count(RECORD_BYTES + completion.reply().length);
    }

    /** A sender that knows of a split before this leader does speaks for only half of the slots, and is ignored. */
    public void release(Release release) {
        Sender sender = bySession.get(release.session());
        SlotRange slots = release.slots();
        if (sender != null && slots.first() <= leadership.slots.first() && slots.end() >= leadership.slots.end()) {
            if (release.open().isEmpty()) {
                dropBelow(sender, release.id());
            } else {
                dropAnswered(sender, release);
            }
            resumeWrites();
        }
    }

    /** Rule 29. */
    private void dropAnswered(Sender sender, Release release) {
        for (int left = sender.completions.size(); left > 0; left--) {
            Completion each = sender.completions.remove();
            if (each.number() >= release.id() || Collections.binarySearch(release.open(), each.number()) >= 0) {
                sender.completions.add(each);
            } else {
                drop(sender, each);
            }
        }
    }

    private void drop(Sender sender, Completion completion) {
        sender.bytes -= RECORD_BYTES + completion.reply().length;
        count(-RECORD_BYTES - completion.reply().length);
        if (completion.reply().length == 0) {
            large.drop(sender.session, completion.number());
        }
    }

    private void resumeWrites() {
        if (isRoomAwaited) {
            isRoomAwaited = false;
            leadership.becomeDue();
        }
    }

    /** Writes run nearly in the order of their numbers. One that was overtaken is dropped with a later release. */
    private void dropBelow(Sender sender, long number) {
        while (!sender.completions.isEmpty() && sender.completions.element().number() < number) {
            drop(sender, sender.completions.remove());
        }
        if (sender.unknownUpTo < number) {
            sender.unknownUpTo = 0;
        }
    }

    private void count(long more) {
        bytes += more;
        leadership.lane.completionBytes += more;
    }

    List<Journal.Sender> forRound() {
        List<Journal.Sender> senders = new ArrayList<>(bySession.size());
        bySession.forEach((session, sender) -> {
            if (!sender.isEmpty()) {
                int keepMs = here.remainingMs(sender.keptUntilMs);
                senders.add(
                        new Journal.Sender(session, keepMs, sender.unknownUpTo, new ArrayList<>(sender.completions)));
            }
        });
        return senders;
    }

    void onDecided(List<Journal.Sender> senders, Achieved by) {
        decided = senders;
        achieved = by;
    }

    /** Rule 17. Null if this leader cannot tell yet. It may have been replaced, because a verdict never changes. */
    public @Nullable Verdict verdict(Inquiry inquiry) {
        if (!rounds.hasDecided() || inquiry.term().isAfter(leadership.term)) {
            return null;
        }
        for (Journal.Sender sender : decided) {
            Completion found = sender.session() == inquiry.session() ? find(sender.completions(), inquiry) : null;
            if (found != null) {
                byte[] reply = found.reply().length > 0 ? found.reply() : large.show(inquiry.session(), inquiry.id());
                return reply == null
                        ? null
                        : answer(
                                inquiry,
                                RequestCodec.readReply(new WireReader(reply)).with(achieved));
            }
        }
        boolean isOfThisTerm = inquiry.term().equals(leadership.term);
        Sender sender = bySession.get(inquiry.session());
        if (sender != null && (inquiry.id() <= sender.unknownUpTo || find(sender.completions, inquiry) != null)) {
            // In this term, the ordinary answer may still reach the sender.
            return isOfThisTerm ? null : answer(inquiry, unknown());
        }
        if (isOfThisTerm) {
            revoked.merge(inquiry.session(), inquiry.id(), Math::max);
        }
        return answer(inquiry, null);
    }

    private static @Nullable Completion find(Collection<Completion> completions, Inquiry inquiry) {
        for (Completion completion : completions) {
            if (completion.number() == inquiry.id()) {
                return completion;
            }
        }
        return null;
    }

    private Verdict answer(Inquiry inquiry, @Nullable ClientReply reply) {
        return new Verdict(inquiry.id(), inquiry.asker(), leadership.term, reply, leadership.here.recorder.carried());
    }

    private Failed unknown() {
        return Failed.unknown(
                ErrorCode.QUORUM_UNAVAILABLE,
                "the leader of shard " + leadership.shard + " is gone, and could not keep the reply");
    }

    void onTick() {
        resumeWrites();
        if (bySession.isEmpty()) {
            return;
        }
        large.onTick();
        for (var each = bySession.values().iterator(); each.hasNext(); ) {
            Sender sender = each.next();
            if (sender.isEmpty() || sender.keptUntilMs < here.nowMs()) {
                dropBelow(sender, Long.MAX_VALUE);
                each.remove();
            }
        }
    }

    void end() {
        count(-bytes);
        large.end();
    }
}
