package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a reply's {@linkplain Answer.Streamed streamed lists} in a scratch file of the leader. Its parts are
 * read like hidden keys, whose name is the answer's id and the part's number. A read of a special number says that one
 * list is done with.
 */
public final class SpilledAnswer {

    /** Anchors have shorter names, and pages and receipts longer ones. */
    private static final int NAME_BYTES = 11;

    private static final int END = 0xFF_FFFF;

    private final long id;
    private final Scratch file;
    private final List<Scratch.Extent> parts = new ArrayList<>();
    private int unreadLists;

    SpilledAnswer(long id, Scratch file) {
        this.id = id;
        this.file = file;
    }

    public static boolean isPart(Key key) {
        return key.isHidden() && key.bytes().length == NAME_BYTES;
    }

    public static long idOf(Key part) {
        return new WireReader(part.bytes()).getLong();
    }

    /** The name whose read tells the leader that no part of this answer is needed any more. */
    public static byte[] endOf(Answer.Streamed answer) {
        return name(new WireReader(answer.parts().getFirst()).getLong(), END);
    }

    /** The elements in a part. */
    public static List<Answer> elements(byte[] part) {
        List<Answer> elements = new ArrayList<>();
        for (WireReader in = new WireReader(part); in.remaining() > 0; ) {
            elements.add(Answer.read(in));
        }
        return elements;
    }

    private static byte[] name(long id, int number) {
        return new WireWriter(NAME_BYTES)
                .putLong(id)
                .putByte(number >> 16)
                .putByte(number >> 8 & 0xFF)
                .putByte(number & 0xFF)
                .toBytes();
    }

    public long id() {
        return id;
    }

    void add(byte[] part) {
        parts.add(file.append(part));
    }

    int size() {
        return parts.size();
    }

    /** The names of the parts of the list that began with this one. */
    List<byte[]> endList(int first) {
        unreadLists++;
        return IntStream.range(first, parts.size())
                .mapToObj(number -> name(id, number))
                .toList();
    }

    /** Returns whether it was the last. */
    public boolean onListRead() {
        return --unreadLists == 0;
    }

    /** Null if there is no such part. */
    public Scratch.@Nullable Extent extentOf(Key part) {
        int number = new WireReader(part.bytes(), NAME_BYTES - Integer.BYTES, Integer.BYTES).getInt() & END;
        return number < parts.size() ? parts.get(number) : null;
    }

    /** May block. */
    public byte[] read(Scratch.Extent extent) {
        return file.read(extent);
    }

    public void close() {
        file.close();
    }
}
