package dev.kvorum.core.lane;

import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Committed;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.LeaderMessage.Lagging;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ProposeByReference;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.LeaderMessage.Release;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.LeaderMessage.Unconfirmed;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/** The part of {@link ReplicationCodec} for the messages of leader mode. */
final class LeaderCodec {
    private static final int PREPARE = 50;
    private static final int PROMISED = 51;
    private static final int PROPOSE = 52;
    private static final int ACCEPTED = 53;
    private static final int OUTBID = 54;
    private static final int CONFIRM = 55;
    private static final int CONFIRMED = 56;
    private static final int STARTED = 57;
    private static final int UNCONFIRMED = 58;
    private static final int PROMISED_WITH_SENDERS = 59;
    private static final int PROPOSE_WITH_SENDERS = 60;
    private static final int INQUIRY = 61;
    private static final int VERDICT = 62;
    private static final int RELEASE = 63;
    private static final int PROMISED_WITH_PATCHES = 70;
    private static final int PROPOSE_WITH_PATCHES = 71;
    private static final int PROPOSE_PART = 72;
    private static final int LAGGING = 73;
    private static final int PROLONGED = 74;
    private static final int RELEASE_WITH_OPEN = 69;
    private static final int DEFERRED_PROPOSE = 85;
    private static final int DEFERRED_PROPOSE_PART = 86;
    private static final int SYNC_DEFERRED = 87;
    private static final int PROPOSE_BY_REFERENCE = 89;
    private static final int PROMISED_WITH_INTERVAL = 90;
    private static final int PROPOSE_WITH_INTERVAL = 91;

    private LeaderCodec() {}

    static void write(LeaderMessage message, WireWriter out) {
        switch (message) {
            case Prepare(long id, int shard, Term term) -> term.write(begin(PREPARE, id, shard, out));
            case Promised(long id, int shard, Term term, Journal journal, long leastTime) -> {
                int kind = kindFor(
                        journal, PROMISED, PROMISED_WITH_SENDERS, PROMISED_WITH_PATCHES, PROMISED_WITH_INTERVAL);
                journal.writeRest(journal.write(term.write(begin(kind, id, shard, out))))
                        .putLong(leastTime);
            }
            case Propose propose -> writePropose(propose, out);
            case ProposePart(long id, int shard, PartialRound part, Durability durability) ->
                begin(durability == Durability.DEFERRED ? DEFERRED_PROPOSE_PART : PROPOSE_PART, id, shard, out)
                        .putBytes(part.changes());
            case ProposeByReference propose -> writeByReference(propose, out);
            case LeaderMessage.SyncDeferred(long id) ->
                out.putByte(SYNC_DEFERRED).putLong(id);
            case Lagging(long id, int shard, Term term) -> term.write(begin(LAGGING, id, shard, out));
            case LeaderMessage.Prolonged(long id, int totalMs) ->
                out.putByte(PROLONGED).putLong(id).putVar(totalMs);
            case Inquiry(long id, NodeId asker, long session, int slot, Term term) -> {
                asker.write(out.putByte(INQUIRY).putLong(id));
                term.write(out.putLong(session).putShort(slot));
            }
            case Verdict verdict -> writeVerdict(verdict, out.putByte(VERDICT).putLong(verdict.id()));
            case Release release -> writeRelease(release, out);
            case Accepted(long id, int shard, Term term, long round) ->
                term.write(begin(ACCEPTED, id, shard, out)).putVar(round);
            case Outbid(long id, int shard, Term promised) -> promised.write(begin(OUTBID, id, shard, out));
            case Confirm(long id, List<ShardTerm> terms) ->
                writeTerms(terms, out.putByte(CONFIRM).putLong(id));
            case Confirmed(long id, List<ShardTerm> terms) ->
                writeTerms(terms, out.putByte(CONFIRMED).putLong(id));
            case Unconfirmed(long id, int shard, Term term, ClientReply reply) ->
                RequestCodec.write(reply, term.write(begin(UNCONFIRMED, id, shard, out)));
            case Started news -> {
                news.slots().write(out.putByte(STARTED).putLong(news.id()));
                news.adopted().write(news.term().write(out));
                out.putVar(news.round()).putByte(news.replicas()).putByte(news.zones());
            }
        }
    }

    static ReplicationMessage read(int kind, long id, WireReader in) {
        return switch (kind) {
            case PREPARE -> new Prepare(id, in.getShort(), Term.read(in));
            case PROMISED -> new Promised(id, in.getShort(), Term.read(in), Journal.read(in), in.getLong());
            case PROPOSE -> new Propose(id, in.getShort(), Journal.read(in));
            case PROMISED_WITH_SENDERS ->
                new Promised(id, in.getShort(), Term.read(in), Journal.read(in).readSenders(in), in.getLong());
            case PROPOSE_WITH_SENDERS ->
                new Propose(id, in.getShort(), Journal.read(in).readSenders(in));
            case PROMISED_WITH_PATCHES ->
                new Promised(id, in.getShort(), Term.read(in), readWithPatches(in), in.getLong());
            case PROPOSE_WITH_PATCHES -> new Propose(id, in.getShort(), readWithPatches(in));
            case PROMISED_WITH_INTERVAL ->
                new Promised(
                        id, in.getShort(), Term.read(in), readWithPatches(in).readInterval(in), in.getLong());
            case PROPOSE_WITH_INTERVAL ->
                new Propose(id, in.getShort(), readWithPatches(in).readInterval(in));
            case PROPOSE_PART -> new ProposePart(id, in.getShort(), PartialRound.read(in.getBytes()));
            case DEFERRED_PROPOSE -> readDeferred(id, in);
            case DEFERRED_PROPOSE_PART ->
                new ProposePart(id, in.getShort(), PartialRound.read(in.getBytes()), Durability.DEFERRED);
            case PROPOSE_BY_REFERENCE -> readByReference(id, in);
            case SYNC_DEFERRED -> new LeaderMessage.SyncDeferred(id);
            case LAGGING -> new Lagging(id, in.getShort(), Term.read(in));
            case PROLONGED -> new LeaderMessage.Prolonged(id, (int) in.getVar());
            case INQUIRY -> new Inquiry(id, NodeId.read(in), in.getLong(), readSlot(in), Term.read(in));
            case VERDICT ->
                new Verdict(id, NodeId.read(in), Term.read(in), in.getByte() == 0 ? null : RequestCodec.readReply(in));
            case RELEASE -> new Release(id, in.getLong(), SlotRange.read(in));
            case RELEASE_WITH_OPEN ->
                new Release(id, in.getLong(), SlotRange.read(in), in.getList(1, _ -> id - in.getVar()));
            case ACCEPTED -> new Accepted(id, in.getShort(), Term.read(in), in.getVar());
            case OUTBID -> new Outbid(id, in.getShort(), Term.read(in));
            case CONFIRM -> new Confirm(id, readTerms(in));
            case CONFIRMED -> new Confirmed(id, readTerms(in));
            case UNCONFIRMED -> new Unconfirmed(id, in.getShort(), Term.read(in), RequestCodec.readReply(in));
            case STARTED ->
                new Started(
                        id, SlotRange.read(in), Term.read(in), Term.read(in), in.getVar(), in.getByte(), in.getByte());
            default -> UpkeepCodec.read(kind, id, in);
        };
    }

    private static void writePropose(Propose propose, WireWriter out) {
        Journal journal = propose.journal();
        if (propose.durability() == Durability.DEFERRED) {
            byte[] bytes = journal.writeRest(journal.write(new WireWriter(journal.sizeBytes())))
                    .toBytes();
            begin(DEFERRED_PROPOSE, propose.id(), propose.shard(), out).putBytes(bytes);
        } else {
            int kind = kindFor(journal, PROPOSE, PROPOSE_WITH_SENDERS, PROPOSE_WITH_PATCHES, PROPOSE_WITH_INTERVAL);
            journal.writeRest(journal.write(begin(kind, propose.id(), propose.shard(), out)));
        }
    }

    private static Propose readDeferred(long id, WireReader in) {
        int shard = in.getShort();
        var journal = new WireReader(in.getBytes());
        return new Propose(id, shard, Journal.read(journal).readRest(journal), Durability.DEFERRED);
    }

    private static void writeByReference(ProposeByReference propose, WireWriter out) {
        ProposePart rest = propose.rest();
        begin(PROPOSE_BY_REFERENCE, rest.id(), rest.shard(), out)
                .putBytes(rest.part().changes())
                .putEnum(rest.durability())
                .putList(propose.objects(), each -> {
                    each.key().write(out);
                    out.putLong(each.revision()).putLong(each.digest());
                });
    }

    private static ProposeByReference readByReference(long id, WireReader in) {
        return new ProposeByReference(
                new ProposePart(id, in.getShort(), PartialRound.read(in.getBytes()), in.getEnum(Durability.values())),
                in.getList(Long.BYTES, _ -> new Committed(Key.read(in), in.getLong(), in.getLong())));
    }

    private static int kindFor(Journal journal, int plain, int withSenders, int withPatches, int withInterval) {
        if (journal.interval() != 0) {
            return withInterval;
        }
        if (!journal.patches().isEmpty()) {
            return withPatches;
        }
        return journal.senders().isEmpty() ? plain : withSenders;
    }

    private static Journal readWithPatches(WireReader in) {
        return Journal.read(in).readSenders(in).readPatches(in);
    }

    private static void writeVerdict(Verdict verdict, WireWriter out) {
        ClientReply reply = verdict.reply();
        verdict.asker().write(out);
        verdict.term().write(out).putByte(reply == null ? 0 : 1);
        if (reply != null) {
            RequestCodec.write(reply, out);
        }
    }

    private static void writeRelease(Release release, WireWriter out) {
        out.putByte(release.open().isEmpty() ? RELEASE : RELEASE_WITH_OPEN);
        release.slots().write(out.putLong(release.id()).putLong(release.session()));
        if (!release.open().isEmpty()) {
            out.putList(release.open(), number -> out.putVar(release.id() - number));
        }
    }

    private static int readSlot(WireReader in) {
        int slot = in.getShort();
        if (slot >= Slots.COUNT) {
            throw new MalformedException("slot " + slot);
        }
        return slot;
    }

    /** Leaves out the number and the session, which the forwarded request has too. */
    static void writeTicket(Ticket ticket, WireWriter out) {
        ticket.term()
                .write(out)
                .putVar(ticket.waitMs())
                .putVar(ticket.number() - ticket.release().id());
        ticket.release().slots().write(out);
    }

    static Ticket readTicket(long number, long session, WireReader in) {
        return new Ticket(
                number,
                Term.read(in),
                (int) in.getVar(),
                new Release(number - in.getVar(), session, SlotRange.read(in)));
    }

    private static WireWriter begin(int kind, long id, int shard, WireWriter out) {
        return out.putByte(kind).putLong(id).putShort(shard);
    }

    private static void writeTerms(List<ShardTerm> terms, WireWriter out) {
        out.putList(terms, one -> one.term().write(out.putShort(one.shard())));
    }

    private static List<ShardTerm> readTerms(WireReader in) {
        return in.getList(Long.BYTES, _ -> new ShardTerm(in.getShort(), Term.read(in)));
    }
}
