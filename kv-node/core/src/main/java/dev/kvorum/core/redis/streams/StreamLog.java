package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.Pages;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream in its tree. Entries are named by their ids. The header has the empty name and so rank 0; it keeps a stream
 * without entries from being deleted. The records of {@link ConsumerGroup}s lie between the header and the entries, so
 * that an entry is still appended at the tree's end. The layout is stored on disks.
 */
public record StreamLog(Tree tree) {

    private static final byte[] HEADER = {};
    private static final int STEPS_OF_WORD = 64;

    /**
     * What a stream remembers of entries that may be gone. The last two numbers are stored once it has had a group.
     *
     * @param length the number of entries, which are the last of the tree
     * @param groupsMade the number of the newest group
     */
    record Header(StreamId last, StreamId highestDeleted, long added, long length, long groupsMade) {}

    static StreamLog of(Keyspace keyspace, byte[] key) {
        return new StreamLog(keyspace.tree(key, Kind.STREAM));
    }

    static StreamLog existing(Keyspace keyspace, byte[] key) {
        if (!keyspace.exists(key)) {
            throw CommandError.noSuchKey();
        }
        return of(keyspace, key);
    }

    /** Whether a stream's value is in the format of feature level 15. It stays so when the last group is destroyed. */
    public static boolean hasHadGroups(byte[] value) {
        return new StreamLog(PagedTree.open(value, Pages.NONE)).header().groupsMade > 0;
    }

    boolean exists() {
        return tree.size() > 0;
    }

    public long size() {
        return header().length;
    }

    Ranks ranks() {
        return new Ranks(tree.size() - size(), tree.size());
    }

    Header header() {
        byte[] stored = tree.get(HEADER);
        if (stored == null) {
            return new Header(StreamId.LOWEST, StreamId.LOWEST, 0, 0, 0);
        }
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        StreamId last = StreamId.read(bytes);
        StreamId highestDeleted = StreamId.read(bytes);
        long added = bytes.getLong();
        return bytes.hasRemaining()
                ? new Header(last, highestDeleted, added, bytes.getLong(), bytes.getLong())
                : new Header(last, highestDeleted, added, tree.size() - 1, 0);
    }

    private void put(Header header) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * StreamId.BYTES + (header.groupsMade > 0 ? 3 : 1) * Long.BYTES);
        bytes.put(header.last.bytes()).put(header.highestDeleted.bytes()).putLong(header.added);
        if (header.groupsMade > 0) {
            bytes.putLong(header.length).putLong(header.groupsMade);
        }
        tree.put(HEADER, bytes.array());
    }

    void set(StreamId last, StreamId highestDeleted, long added) {
        Header header = header();
        put(new Header(last, highestDeleted, added, header.length, header.groupsMade));
    }

    /** From now on, the tree may hold other records than the header and the entries. */
    long nextGroupNumber() {
        Header header = header();
        put(new Header(header.last, header.highestDeleted, header.added, header.length, header.groupsMade + 1));
        return header.groupsMade + 1;
    }

    void append(StreamId id, List<byte[]> fieldsAndValues) {
        WireWriter out = new WireWriter();
        out.putList(fieldsAndValues, out::putBytes);
        Header header = header();
        tree.put(id.bytes(), out.toBytes());
        put(new Header(id, header.highestDeleted, header.added + 1, header.length + 1, header.groupsMade));
    }

    boolean remove(StreamId id) {
        Header header = header();
        if (tree.remove(id.bytes()) == null) {
            return false;
        }
        StreamId deleted = id.isAfter(header.highestDeleted) ? id : header.highestDeleted;
        put(new Header(header.last, deleted, header.added, header.length - 1, header.groupsMade));
        return true;
    }

    void remove(Ranks oldest) {
        Header header = header();
        oldest.removeFrom(tree);
        put(new Header(
                header.last, header.highestDeleted, header.added, header.length - oldest.size(), header.groupsMade));
    }

    boolean has(StreamId id) {
        return rank(id) < rankAfter(id);
    }

    /** Loads the pages of these entries together. */
    void load(List<StreamId> ids) {
        tree.loadFor(ids, this::has);
    }

    /** The rank of the first entry that has at least this id. */
    long rank(StreamId id) {
        return id.equals(StreamId.LOWEST) ? ranks().from() : tree.rank(id.bytes());
    }

    long rankAfter(StreamId id) {
        return id.equals(StreamId.HIGHEST) ? tree.size() : rank(id.next());
    }

    Ranks after(StreamId id) {
        return new Ranks(rankAfter(id), tree.size());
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

    /** Null if there is no such entry. */
    @Nullable
    Answer shown(Keyspace keyspace, StreamId id) {
        byte[] value = tree.get(id.bytes());
        return value == null ? null : shown(keyspace, new Tree.Entry(id.bytes(), value));
    }

    /** The first or last entry; nil if there is none. */
    Answer shownAt(Keyspace keyspace, End end) {
        List<Tree.Entry> found = ranks().take(end, 1).in(tree);
        return found.isEmpty() ? Answer.NIL : shown(keyspace, found.getFirst());
    }

    static Answer shown(Keyspace keyspace, Tree.Entry entry) {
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

    static StreamId idOf(Tree.Entry entry) {
        return StreamId.read(ByteBuffer.wrap(entry.name()));
    }
}
