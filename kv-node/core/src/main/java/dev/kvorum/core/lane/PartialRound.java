package dev.kvorum.core.lane;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A round that adds to the journal of the round before it. Replicas only keep it, so it stays encoded.
 *
 * @param published the journal no longer needs the rounds up to this one, because all their changes are published
 * @param changes an encoded {@link Journal} with what is new in this round, and with all completion records
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PartialRound(Term term, long round, long published, byte[] changes) {

    public static PartialRound of(Journal changes, long published) {
        WireWriter out = changes.write(new WireWriter(changes.sizeBytes()));
        return new PartialRound(
                changes.term(),
                changes.round(),
                published,
                changes.writeRest(out).putLong(published).toBytes());
    }

    /**
     * Takes the bytes of {@link #changes}, which begin with the term and the round, and end with {@link #published}.
     */
    public static PartialRound read(byte[] changes) {
        WireReader in = new WireReader(changes);
        Term term = Term.read(in);
        long round = in.getVar();
        long published = new WireReader(changes, changes.length - Long.BYTES, Long.BYTES).getLong();
        if (published < 0 || published >= round) {
            throw new MalformedException("round " + round + " says that round " + published + " is published");
        }
        return new PartialRound(term, round, published, changes);
    }

    public long time() {
        WireReader in = new WireReader(changes);
        Term.read(in);
        in.getVar();
        return in.getLong();
    }

    /** Shows the objects without decoding or copying them. */
    public void forEachObject(BiConsumer<Key, Supplier<KvObject>> visitor) {
        WireReader in = new WireReader(changes);
        Term.read(in);
        in.getVar();
        in.skip(Long.BYTES);
        for (int left = in.getCount(Integer.BYTES); left > 0; left--) {
            Key key = Key.read(in);
            WireReader object = in.copy();
            in.skip(in.getCount(1));
            visitor.accept(key, () -> KvObject.decode(object.copy().getBytes()));
        }
    }

    public Journal decode() {
        WireReader in = new WireReader(changes, 0, changes.length - Long.BYTES);
        return Journal.read(in).readRest(in);
    }
}
