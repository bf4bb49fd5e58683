package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a leader proposes in one round. It replaces the journals of all earlier rounds.
 *
 * @param time the shard's time, a timestamp that no revision up to this round exceeds
 * @param objects the newest object of each key that is not published yet
 * @param ancestors only in the first round of a term: the round that was adopted, followed by that one's ancestors
 * @param senders the completion records of forwarded writes whose senders may still lack the replies
 */
public record Journal(
        Term term, long round, long time, List<StoredObject> objects, List<Ancestor> ancestors, List<Sender> senders) {

    private static final int MAX_ANCESTORS = 8;

    /** The journal of a replica that has accepted none. */
    public static final Journal NONE = new Journal(Term.NONE, 0, 0, List.of());

    /** The last round of an earlier term on which a journal builds. */
    public record Ancestor(Term term, long round) {}

    /**
     * The completion records for one lane of a process that forwards writes.
     *
     * @param keepMs for how long after this round the sender may still ask for them
     * @param unknownUpTo a write up to this number may have taken effect without leaving a record; 0 if none has
     */
    public record Sender(long session, int keepMs, long unknownUpTo, List<Completion> completions) {}

    /** The write with this ticket number has taken effect, with this encoded reply. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Completion(long number, byte[] reply) {}

    public Journal(Term term, long round, long time, List<StoredObject> objects) {
        this(term, round, time, objects, List.of(), List.of());
    }

    /** Reads all but the senders, which the forms of earlier feature levels lack. */
    public static Journal read(WireReader in) {
        return new Journal(
                Term.read(in),
                in.getVar(),
                in.getLong(),
                RepairCodec.readList(
                        in, Integer.BYTES, () -> new StoredObject(Key.read(in), KvObject.decode(in.getBytes()))),
                RepairCodec.readList(in, Long.BYTES, () -> new Ancestor(Term.read(in), in.getVar())),
                List.of());
    }

    /** This journal with the senders that {@link #writeSenders} has written. */
    public Journal readSenders(WireReader in) {
        List<Sender> read = RepairCodec.readList(in, Long.BYTES, () -> readSender(in));
        return new Journal(term, round, time, objects, ancestors, read);
    }

    private static Sender readSender(WireReader in) {
        return new Sender(
                in.getLong(),
                (int) in.getVar(),
                in.getVar(),
                RepairCodec.readList(in, Long.BYTES, () -> new Completion(in.getLong(), in.getBytes())));
    }

    /** Writes nothing if there are none, so that older builds can read the result. */
    public WireWriter writeSenders(WireWriter out) {
        if (!senders.isEmpty()) {
            out.putVar(senders.size());
        }
        for (Sender sender : senders) {
            out.putLong(sender.session).putVar(sender.keepMs).putVar(sender.unknownUpTo);
            out.putVar(sender.completions.size());
            for (Completion completion : sender.completions) {
                out.putLong(completion.number).putBytes(completion.reply);
            }
        }
        return out;
    }

    public WireWriter write(WireWriter out) {
        term.write(out).putVar(round).putLong(time).putVar(objects.size());
        for (StoredObject stored : objects) {
            stored.key().write(out);
            out.putBytes(stored.object().encode());
        }
        out.putVar(ancestors.size());
        for (Ancestor ancestor : ancestors) {
            ancestor.term.write(out).putVar(ancestor.round);
        }
        return out;
    }

    /** The ancestors of a term that adopts this journal. */
    public List<Ancestor> lineage() {
        return Stream.concat(Stream.of(new Ancestor(term, round)), ancestors.stream())
                .limit(MAX_ANCESTORS)
                .toList();
    }

    public boolean isAfter(Journal that) {
        return term.equals(that.term) ? round > that.round : term.isAfter(that.term);
    }

    /** This journal without the objects that a split has given to another shard. */
    public Journal within(SlotRange slots) {
        return new Journal(
                term,
                round,
                time,
                objects.stream()
                        .filter(stored -> slots.contains(stored.key().slot()))
                        .toList(),
                ancestors,
                senders);
    }
}
