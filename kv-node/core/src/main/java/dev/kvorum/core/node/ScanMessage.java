package dev.kvorum.core.node;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The messages with which a node lists the keys of a shard at its replicas. Known from feature level 5 on. */
public sealed interface ScanMessage {

    /** The most keys in one page. */
    int MOST_KEYS = 1_000;

    /** Which keys a page shall have. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares these records
    record Wanted(int bucket, byte[] prefix, ScanPosition after, int limit) {
        /** What is left to list once so many keys were found up to this position. */
        public Wanted rest(ScanPosition reached, int found) {
            return new Wanted(bucket, prefix, reached, limit - found);
        }

        public boolean matches(byte[] key) {
            return Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length);
        }
    }

    /** Asks for live keys of the shard in which the position lies, whose entry has this epoch at the sender. */
    record Ask(long id, long epoch, Wanted wanted) implements ScanMessage {}

    /** All wanted keys that the replica has up to {@code reached}. */
    record Listed(long id, ScanPosition reached, List<Key> keys) implements ScanMessage {}

    /** The replica has another epoch of the shard, or cannot answer reads now. */
    record Declined(long id) implements ScanMessage {}

    default void write(WireWriter out) {
        switch (this) {
            case Ask(long id, long epoch, Wanted wanted) -> {
                out.putByte(0)
                        .putLong(id)
                        .putVar(epoch)
                        .putShort(wanted.bucket())
                        .putBytes(wanted.prefix());
                wanted.after().write(out);
                out.putShort(wanted.limit());
            }
            case Listed(long id, ScanPosition reached, List<Key> keys) -> {
                reached.write(out.putByte(1).putLong(id));
                out.putVar(keys.size());
                keys.forEach(key -> key.write(out));
            }
            case Declined(long id) -> out.putByte(2).putLong(id);
        }
    }

    static ScanMessage read(WireReader in) {
        int kind = in.getByte();
        long id = in.getLong();
        return switch (kind) {
            case 0 ->
                new Ask(
                        id,
                        in.getVar(),
                        new Wanted(in.getShort(), in.getBytes(), ScanPosition.read(in), in.getShort()));
            case 1 ->
                new Listed(
                        id,
                        ScanPosition.read(in),
                        IntStream.range(0, in.getCount(2))
                                .mapToObj(each -> Key.read(in))
                                .toList());
            case 2 -> new Declined(id);
            default -> throw new MalformedException("unknown kind of scan message " + kind);
        };
    }
}
