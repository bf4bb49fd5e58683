package dev.kvorum.core.lane.watch;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;

/**
 * Some keys of a leader bucket. Hidden keys have other bucket numbers, so they are never among them.
 *
 * @param bytes the key or the prefix
 * @param slots keys of other slots are left out
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is overridden for the array
public record Selection(int bucket, Match match, byte[] bytes, SlotRange slots) {
    /** How a key is compared with the bytes. */
    public enum Match {
        KEY,
        PREFIX
    }

    public static Selection ofKey(Key key) {
        return new Selection(key.bucket(), Match.KEY, key.bytes(), SlotRange.ofSlot(key.slot()));
    }

    public static Selection ofPrefix(int bucket, byte[] prefix) {
        return new Selection(bucket, Match.PREFIX, prefix, Key.slotsOf(bucket));
    }

    public Selection within(SlotRange part) {
        return new Selection(bucket, match, bytes, part);
    }

    public boolean contains(Key key) {
        int compared = match == Match.KEY ? key.bytes().length : Math.min(key.bytes().length, bytes.length);
        return Key.covers(bucket, key.bucket())
                && slots.contains(key.slot())
                && Arrays.equals(key.bytes(), 0, compared, bytes, 0, bytes.length);
    }

    public void write(WireWriter out) {
        slots.write(out.putVar(bucket).putEnum(match).putBytes(bytes));
    }

    public static Selection read(WireReader in) {
        var read = new Selection((int) in.getVar(), in.getEnum(Match.values()), in.getBytes(), SlotRange.read(in));
        if (read.bytes.length > Key.MAX_BYTES) {
            throw new MalformedException("a selection of " + read.bytes.length + " bytes");
        }
        return read;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Selection that
                && bucket == that.bucket
                && match == that.match
                && Arrays.equals(bytes, that.bytes)
                && slots.equals(that.slots);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(bytes) + bucket) + slots.first();
    }

    @Override
    public String toString() {
        return match + " of " + bytes.length + " B in bucket " + bucket + ", " + slots;
    }
}
