package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A stream in its tree. Entries are named by their ids. The header has the empty name and so rank 0; it keeps a stream
 * without entries from being deleted. The layout is stored on disks.
 */
public record StreamLog(Tree tree) {

    private static final byte[] HEADER = {};
    private static final int STEPS_OF_WORD = 64;

    /** What a stream remembers of entries that may be gone. */
    record Header(StreamId last, StreamId highestDeleted, long added) {}

    static StreamLog of(Keyspace keyspace, byte[] key) {
        return new StreamLog(keyspace.tree(key, Kind.STREAM));
    }

    static StreamLog existing(Keyspace keyspace, byte[] key) {
        if (!keyspace.exists(key)) {
            throw CommandError.noSuchKey();
        }
        return of(keyspace, key);
    }

    boolean exists() {
        return tree.size() > 0;
    }

    public long size() {
        return ranks().size();
    }

    Ranks ranks() {
        return new Ranks(exists() ? 1 : 0, tree.size());
    }

    Header header() {
        byte[] stored = tree.get(HEADER);
        if (stored == null) {
            return new Header(StreamId.LOWEST, StreamId.LOWEST, 0);
        }
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        return new Header(StreamId.read(bytes), StreamId.read(bytes), bytes.getLong());
    }

    void put(Header header) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * StreamId.BYTES + Long.BYTES);
        bytes.put(header.last.bytes()).put(header.highestDeleted.bytes()).putLong(header.added);
        tree.put(HEADER, bytes.array());
    }

    void append(StreamId id, List<byte[]> fieldsAndValues) {
        WireWriter out = new WireWriter();
        out.putVar(fieldsAndValues.size());
        fieldsAndValues.forEach(out::putBytes);
        Header header = header();
        tree.put(id.bytes(), out.toBytes());
        put(new Header(id, header.highestDeleted, header.added + 1));
    }

    boolean remove(StreamId id) {
        if (tree.remove(id.bytes()) == null) {
            return false;
        }
        Header header = header();
        if (id.isAfter(header.highestDeleted)) {
            put(new Header(header.last, id, header.added));
        }
        return true;
    }

    /** The rank of the first entry that has at least this id. */
    long rank(StreamId id) {
        return tree.rank(id.bytes());
    }

    long rankAfter(StreamId id) {
        return id.equals(StreamId.HIGHEST) ? tree.size() : rank(id.next());
    }

    /** The id of the first or last entry; the lowest id if there is none. */
    StreamId idAt(End end) {
        List<Tree.Entry> found = ranks().take(end, 1).in(tree);
        return found.isEmpty() ? StreamId.LOWEST : idOf(found.getFirst());
    }

    /** The entries as {@code XRANGE} shows them. Each word is paid for, because an empty one is stored in one byte. */
    Answer shown(Keyspace keyspace, Ranks ranks, End end) {
        AnswerList shown = keyspace.answers();
        ranks.each(tree, end, entry -> shown.add(shown(keyspace, entry)));
        return shown.array();
    }

    /** The first or last entry; nil if there is none. */
    Answer shownAt(Keyspace keyspace, End end) {
        List<Tree.Entry> found = ranks().take(end, 1).in(tree);
        return found.isEmpty() ? Answer.NIL : shown(keyspace, found.getFirst());
    }

    private static Answer shown(Keyspace keyspace, Tree.Entry entry) {
        keyspace.spendInPassing((long) STEPS_OF_WORD * new WireReader(entry.value()).getCount(1));
        return answer(entry);
    }

    /** All entries as {@code XRANGE} shows them. */
    public List<Answer> all() {
        return ranks().in(tree).stream().map(StreamLog::answer).toList();
    }

    private static Answer answer(Tree.Entry entry) {
        WireReader in = new WireReader(entry.value());
        List<Answer> fieldsAndValues = new ArrayList<>();
        for (int left = in.getCount(1); left > 0; left--) {
            fieldsAndValues.add(Answer.bulk(in.getBytes()));
        }
        return Answer.array(idOf(entry).answer(), Answer.array(fieldsAndValues));
    }

    private static StreamId idOf(Tree.Entry entry) {
        return StreamId.read(ByteBuffer.wrap(entry.name()));
    }
}
