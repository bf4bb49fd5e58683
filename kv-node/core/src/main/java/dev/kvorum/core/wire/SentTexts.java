package dev.kvorum.core.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The texts of scripts that one event loop has sent on one link, and that the other node keeps in its {@link
 * ReceivedTexts}. A text travels once with a new number, and from then on the number stands for it. The sender alone
 * decides what both ends forget, so the receiver never has to ask for a text. This needs all written bytes to arrive in
 * order, unless the link closes. Not thread-safe.
 */
public final class SentTexts {

    /** The most room that one loop has on one link. */
    static final int MAX_ROOM_BYTES = 1 << 20;

    /** What a text counts beside its bytes. */
    static final int ENTRY_BYTES = 128;

    /** The lowest bit of a written number says that the text follows. */
    static final int IS_NEW = 1;

    /** The room of one loop on all its links together. */
    private static final int LOOP_BYTES = 4 << 20;

    /** A shorter text would hardly be longer than its number and SHA-1. */
    private static final int MIN_TEXT_BYTES = 64;

    private static final int MAX_LOOPS = 64;

    /** Whole texts are compared, so no hash collision can make one user's text stand for another's. */
    private final TreeMap<byte[], Long> numbers =
            new TreeMap<>(Comparator.<byte[]>comparingInt(text -> text.length).thenComparing(Arrays::compare));

    private final LinkedHashMap<Long, byte[]> byLastUse = new LinkedHashMap<>(0);
    private long nextNumber;
    private long keptBytes;
    private int roomBytes;

    /**
     * Has no room until {@link #resize} is called.
     *
     * @param loop must differ among those that write to a link, because their frames interleave in any order
     */
    public SentTexts(int loop) {
        this.nextNumber = Objects.checkIndex(loop, MAX_LOOPS);
    }

    /** The room for each link in a cluster of so many nodes, with which a node's memory does not grow with them. */
    public static int roomBytes(int nodes) {
        return Math.min(MAX_ROOM_BYTES, LOOP_BYTES / Math.max(1, nodes - 1));
    }

    /** Texts beyond a smaller room are forgotten with the next new one. With 0, all texts travel in their old form. */
    public void resize(int newRoomBytes) {
        roomBytes = Math.min(MAX_ROOM_BYTES, newRoomBytes);
    }

    boolean takes(int textBytes) {
        return textBytes >= MIN_TEXT_BYTES && textBytes <= roomBytes - ENTRY_BYTES;
    }

    void write(byte[] text, WireWriter out) {
        Long known = numbers.get(text);
        if (known != null) {
            byLastUse.putLast(known, byLastUse.remove(known));
            out.putVar(known << 1);
            return;
        }
        List<Long> forgotten = makeRoom(text.length + ENTRY_BYTES);
        long number = nextNumber;
        nextNumber += MAX_LOOPS;
        numbers.put(text, number);
        byLastUse.put(number, text);
        keptBytes += text.length + ENTRY_BYTES;
        out.putVar(number << 1 | IS_NEW).putList(forgotten, out::putVar).putBytes(text);
    }

    private List<Long> makeRoom(int bytes) {
        List<Long> forgotten = new ArrayList<>(0);
        while (keptBytes + bytes > roomBytes) {
            var oldest = byLastUse.pollFirstEntry();
            numbers.remove(oldest.getValue());
            keptBytes -= oldest.getValue().length + ENTRY_BYTES;
            forgotten.add(oldest.getKey());
        }
        return forgotten;
    }
}
