package dev.kvorum.core.resp;

import dev.kvorum.core.wire.WireReader;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/**
 * Many short words in their wire form, which are copied out when they are asked for. With an array for each word, the
 * garbage collector would stall a node that takes a transaction of a million words.
 */
final class PackedWords extends AbstractList<byte[]> implements RandomAccess {

    private static final int LEAST_WORDS = 8;
    private static final int MAX_MEAN_BYTES = 128;

    final byte[] bytes;

    /** Where each word's length stands. */
    private final int[] offsets;

    private PackedWords(byte[] bytes, int[] offsets) {
        this.bytes = bytes;
        this.offsets = offsets;
    }

    static boolean isWorthIt(int words, long bytes) {
        return words >= LEAST_WORDS && bytes <= (long) MAX_MEAN_BYTES * words;
    }

    /** Reads so many words, and packs them if that is worth it. */
    static Words read(WireReader in, int count, int protocol) {
        WireReader ahead = in.copy();
        int[] offsets = new int[count];
        long sizeBytes = 0;
        for (int at = 0; at < count; at++) {
            offsets[at] = ahead.position() - in.position();
            int length = ahead.getCount(1);
            ahead.skip(length);
            sizeBytes += length + (long) Words.WORD_BYTES;
        }
        if (isWorthIt(count, sizeBytes)) {
            return new Words(
                    new PackedWords(in.getRaw(ahead.position() - in.position()), offsets), protocol, sizeBytes);
        }
        List<byte[]> all = new ArrayList<>(count);
        while (all.size() < count) {
            all.add(in.getBytes());
        }
        return new Words(all, protocol, sizeBytes);
    }

    @Override
    public byte[] get(int at) {
        return new WireReader(bytes, offsets[at], bytes.length - offsets[at]).getBytes();
    }

    @Override
    public int size() {
        return offsets.length;
    }
}
