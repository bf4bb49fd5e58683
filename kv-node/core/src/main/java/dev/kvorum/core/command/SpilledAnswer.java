package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a reply's {@linkplain Answer.Streamed streamed lists} in a scratch file of the leader. Its parts are
 * read like hidden keys, whose name is the answer's id and the part's number. A read of a special number says that one
 * list is done with. If the request is a write, the name ends in the id of the node that has the file, its
 * <b>holder</b>, which then gets the reads in place of the present leader.
 */
public final class SpilledAnswer {

    /** Anchors have shorter names, and pages and receipts longer ones. */
    private static final int NAME_BYTES = 11;

    /** No other hidden key has so long a name. */
    private static final int HELD_NAME_BYTES = NAME_BYTES + NodeId.BYTES;

    /** The number that ends one list. */
    public static final int END = 0xFF_FFFF;

    /** The number that renews a lease: on the file, or without a holder on the chunks whose revision is the id. */
    public static final int RENEW = END - 1;

    /** The number that frees the whole file. */
    public static final int RELEASE = END - 2;

    private final long id;
    private final @Nullable NodeId holder;
    private final Scratch file;
    private final List<Scratch.Extent> parts = new ArrayList<>();
    private int unreadLists;

    SpilledAnswer(long id, @Nullable NodeId holder, Scratch file) {
        this.holder = holder;
        this.id = id;
        this.file = file;
    }

    public static boolean isPart(Key key) {
        return key.isHidden() && (key.bytes().length == NAME_BYTES || key.bytes().length == HELD_NAME_BYTES);
    }

    /** Null unless the key names a part of a write's answer. */
    public static @Nullable NodeId holderOf(Key key) {
        return key.isHidden() && key.bytes().length == HELD_NAME_BYTES
                ? NodeId.read(new WireReader(key.bytes(), NAME_BYTES, NodeId.BYTES))
                : null;
    }

    public static int numberOf(Key part) {
        return new WireReader(part.bytes(), NAME_BYTES - Integer.BYTES, Integer.BYTES).getInt() & END;
    }

    /** The key with a special number that belongs to this part, or to this chunk of a string. */
    public static Key withNumber(Key part, int number) {
        return new Key(part.bucket(), name(idOf(part), number, holderOf(part)));
    }

    public static long idOf(Key part) {
        return new WireReader(part.bytes()).getLong();
    }

    /** The name whose read tells the leader that no part of this answer is needed any more. */
    public static byte[] endOf(Answer.Streamed answer) {
        return withNumber(new Key(answer.bucket(), answer.parts().getFirst()), END)
                .bytes();
    }

    /** The elements in a part. */
    public static List<Answer> elements(byte[] part) {
        List<Answer> elements = new ArrayList<>();
        for (WireReader in = new WireReader(part); in.remaining() > 0; ) {
            elements.add(Answer.read(in));
        }
        return elements;
    }

    private static byte[] name(long id, int number, @Nullable NodeId holder) {
        WireWriter out = new WireWriter(HELD_NAME_BYTES)
                .putLong(id)
                .putByte(number >> 16)
                .putByte(number >> 8 & 0xFF)
                .putByte(number & 0xFF);
        if (holder != null) {
            holder.write(out);
        }
        return out.toBytes();
    }

    public boolean hasHolder() {
        return holder != null;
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
                .mapToObj(number -> name(id, number, holder))
                .toList();
    }

    /** Returns whether it was the last. */
    public boolean onListRead() {
        return --unreadLists == 0;
    }

    /** Null if there is no such part. */
    public Scratch.@Nullable Extent extentOf(Key part) {
        int number = numberOf(part);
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
