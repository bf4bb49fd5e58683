package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes of a shard that are not published yet, as of one round. It replaces the journals of all earlier rounds.
 *
 * @param time the shard's time, a timestamp that no revision up to this round exceeds
 * @param objects the newest object of each key that is not published yet
 * @param ancestors only in the first round of a term: the round that was adopted, followed by that one's ancestors
 * @param senders the completion records of forwarded writes whose senders may still lack the replies
 * @param patches the unpublished changes of pages that are not among the objects, each page's in their order
 * @param interval of the change log, which no change up to this round is later than; 0 if there has never been one
 */
public record Journal(
        Term term,
        long round,
        long time,
        List<StoredObject> objects,
        List<Ancestor> ancestors,
        List<Sender> senders,
        List<Patch> patches,
        long interval) {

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

    /** The write with this ticket number has taken effect, with this encoded reply; empty if it is stored apart. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Completion(long number, byte[] reply) {}

    public Journal(Term term, long round, long time, List<StoredObject> objects) {
        this(term, round, time, objects, List.of(), List.of(), List.of(), 0);
    }

    /** Reads all but the senders, the patches and the interval, which the forms of earlier feature levels lack. */
    public static Journal read(WireReader in) {
        return new Journal(
                Term.read(in),
                in.getVar(),
                in.getLong(),
                in.getList(Integer.BYTES, _ -> new StoredObject(Key.read(in), KvObject.decode(in.getBytes()))),
                in.getList(Long.BYTES, _ -> new Ancestor(Term.read(in), in.getVar())),
                List.of(),
                List.of(),
                0);
    }

    /** This journal with what {@link #writeRest} has written, which must be all that is left to read. */
    public Journal readRest(WireReader in) {
        Journal read = in.remaining() > 0 ? readSenders(in) : this;
        read = in.remaining() > 0 ? read.readPatches(in) : read;
        return in.remaining() > 0 ? read.readInterval(in) : read;
    }

    Journal readInterval(WireReader in) {
        return new Journal(term, round, time, objects, ancestors, senders, patches, in.getVar());
    }

    Journal readSenders(WireReader in) {
        List<Sender> read = in.getList(Long.BYTES, Journal::readSender);
        return new Journal(term, round, time, objects, ancestors, read, patches, interval);
    }

    Journal readPatches(WireReader in) {
        List<Patch> read = in.getList(Long.BYTES, Patch::read);
        return new Journal(term, round, time, objects, ancestors, senders, read, interval);
    }

    private static Sender readSender(WireReader in) {
        return new Sender(
                in.getLong(),
                (int) in.getVar(),
                in.getVar(),
                in.getList(Long.BYTES, _ -> new Completion(in.getLong(), in.getBytes())));
    }

    /** Writes the senders, patches and interval. What is empty at the end is left out, for older builds. */
    public WireWriter writeRest(WireWriter out) {
        if (!senders.isEmpty() || !patches.isEmpty() || interval != 0) {
            out.putVar(senders.size());
        }
        for (Sender sender : senders) {
            out.putLong(sender.session).putVar(sender.keepMs).putVar(sender.unknownUpTo);
            out.putVar(sender.completions.size());
            for (Completion completion : sender.completions) {
                out.putLong(completion.number).putBytes(completion.reply);
            }
        }
        if (!patches.isEmpty() || interval != 0) {
            out.putList(patches, patch -> patch.write(out));
        }
        return interval == 0 ? out : out.putVar(interval);
    }

    public WireWriter write(WireWriter out) {
        RepairCodec.writeObjects(objects, term.write(out).putVar(round).putLong(time));
        return out.putList(ancestors, each -> each.term.write(out).putVar(each.round));
    }

    /** About the size of the encoded journal, and seldom less. */
    public int sizeBytes() {
        int bytes = 256;
        for (StoredObject stored : objects) {
            bytes += stored.key().bytes().length + stored.object().aboutBytes();
        }
        for (Patch patch : patches) {
            bytes += patch.sizeBytes();
        }
        for (Sender sender : senders) {
            for (Completion completion : sender.completions) {
                bytes += 2 * Long.BYTES + completion.reply.length;
            }
        }
        return bytes;
    }

    /** The ancestors of a term that adopts this journal. */
    public List<Ancestor> lineage() {
        return Stream.concat(Stream.of(new Ancestor(term, round)), ancestors.stream())
                .limit(MAX_ANCESTORS)
                .toList();
    }

    /** The marks whose values may not all be deleted yet. */
    public ClearMarks marks() {
        ClearMarks marks = ClearMarks.NONE;
        for (StoredObject stored : objects) {
            if (ClearMarks.isRecord(stored.key()) && stored.object().newest(0) != null) {
                marks = marks.with(
                        ClearMarks.bucketOf(stored.key()), stored.object().highestHlc());
            }
        }
        return marks;
    }

    public Journal with(List<StoredObject> others) {
        return new Journal(term, round, time, others, ancestors, senders, patches, interval);
    }

    public boolean isAfter(Journal that) {
        return term.equals(that.term) ? round > that.round : term.isAfter(that.term);
    }

    /** This journal without what a split has given to another shard. Both halves keep marks and their intents. */
    public Journal within(SlotRange slots) {
        return new Journal(
                term,
                round,
                time,
                objects.stream()
                        .filter(stored -> slots.contains(stored.key().slot())
                                || ClearMarks.isRecord(stored.key())
                                || ClearMarks.isIntent(stored.key()))
                        .toList(),
                ancestors,
                senders,
                patches.stream()
                        .filter(patch -> slots.contains(patch.key().slot()))
                        .toList(),
                interval);
    }
}
