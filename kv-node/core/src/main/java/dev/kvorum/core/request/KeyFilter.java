package dev.kvorum.core.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * The keys that a program across slots lists. Its <b>range</b> is all keys with one of the prefixes, whether they exist
 * or not.
 *
 * @param prefixes at least one, all of one database, in the order of their bytes. None of them extends another
 * @param pattern a Redis pattern that the names must match too, with one character for each byte
 * @param onlyCounts whether the number of the keys suffices
 */
public record KeyFilter(List<Key> prefixes, String pattern, boolean onlyCounts) {

    public static final String ANY = "*";

    /** A longer pattern is not sent to every shard. */
    private static final int MAX_PATTERN_BYTES = 256;

    /** The pattern for a filter whose receiver matches the names again. */
    public static String sent(byte[] pattern) {
        return pattern.length <= MAX_PATTERN_BYTES ? new String(pattern, ISO_8859_1) : ANY;
    }

    public static KeyFilter read(WireReader in) {
        List<Key> prefixes = in.getList(2, Key::read);
        if (prefixes.isEmpty()) {
            throw new MalformedException("a listing has no prefix");
        }
        return new KeyFilter(prefixes, new String(in.getBytes(), ISO_8859_1), in.getByte() != 0);
    }

    public void write(WireWriter out) {
        out.putList(prefixes, prefix -> prefix.write(out));
        out.putBytes(pattern.getBytes(ISO_8859_1)).putByte(onlyCounts ? 1 : 0);
    }

    public boolean hasInRange(Key key) {
        for (Key prefix : prefixes) {
            if (key.beginsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the range can have keys in this key's bucket and slot. */
    public boolean touchesSlotOf(Key key) {
        return key.baseBucket() == prefixes.getFirst().baseBucket() && slots().contains(key.slot());
    }

    /** All slots, unless the only prefix holds a whole hash tag. */
    public SlotRange slots() {
        Key first = prefixes.getFirst();
        return prefixes.size() == 1 && Slots.hasTag(first.bytes()) ? SlotRange.ofSlot(first.slot()) : SlotRange.ALL;
    }

    /** Whether the result for this filter has all that the other needs. */
    public boolean covers(KeyFilter other) {
        return equals(other)
                || (!onlyCounts
                        && pattern.equals(ANY)
                        && other.prefixes.stream().allMatch(this::hasInRange));
    }
}
