package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * What a leader proposes in one round. It replaces the journals of all earlier rounds.
 *
 * @param time the shard's time, a timestamp that no revision up to this round exceeds
 * @param objects the newest object of each key that is not published yet
 */
public record Journal(Term term, long round, long time, List<StoredObject> objects) {
    /** The journal of a replica that has accepted none. */
    public static final Journal NONE = new Journal(Term.NONE, 0, 0, List.of());

    public static Journal read(WireReader in) {
        return new Journal(
                Term.read(in),
                in.getVar(),
                in.getLong(),
                RepairCodec.readList(
                        in, Integer.BYTES, () -> new StoredObject(Key.read(in), KvObject.decode(in.getBytes()))));
    }

    public WireWriter write(WireWriter out) {
        term.write(out).putVar(round).putLong(time).putVar(objects.size());
        for (StoredObject stored : objects) {
            stored.key().write(out);
            out.putBytes(stored.object().encode());
        }
        return out;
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
                        .toList());
    }
}
