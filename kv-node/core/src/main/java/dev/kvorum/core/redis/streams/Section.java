package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The records of a stream's tree whose names have one prefix. The methods take and give names without it. */
final class Section {

    /** No entry has the id 0-0, so longer names that begin with it sort between the header and the first entry. */
    private static final byte[] BEFORE_ENTRIES = StreamId.LOWEST.bytes();

    final Tree tree;
    private final byte[] prefix;

    private Section(Tree tree, byte[] prefix) {
        this.tree = tree;
        this.prefix = prefix;
    }

    static Section numbered(Tree tree, long number) {
        return new Section(tree, BEFORE_ENTRIES).part(number);
    }

    /** No variable-length number begins with another, so the parts of a section do not overlap. */
    Section part(long number) {
        return new Section(tree, named(new WireWriter(10).putVar(number).toBytes()));
    }

    byte @Nullable [] get(byte[] name) {
        return tree.get(named(name));
    }

    byte @Nullable [] put(byte[] name, WireWriter value) {
        return tree.put(named(name), value.toBytes());
    }

    Tree.Entry record(byte[] name, WireWriter value) {
        return new Tree.Entry(named(name), value.toBytes());
    }

    byte @Nullable [] remove(byte[] name) {
        return tree.remove(named(name));
    }

    /** The rank in the whole tree of the first record that has at least this name. */
    long rank(byte[] name) {
        return tree.rank(named(name));
    }

    Ranks ranks() {
        // The last byte of a variable-length number is below 128, so it does not overflow.
        byte[] next = prefix.clone();
        next[next.length - 1]++;
        return new Ranks(tree.rank(prefix), tree.rank(next));
    }

    byte[] nameOf(Tree.Entry record) {
        return Arrays.copyOfRange(record.name(), prefix.length, record.name().length);
    }

    private byte[] named(byte[] name) {
        return ByteBuffer.allocate(prefix.length + name.length)
                .put(prefix)
                .put(name)
                .array();
    }
}
