package dev.kvorum.core.authority.state;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Texts;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.Checksum;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The binary form of the authority's state. It is divided into sections by key, so that a change rewrites only the
 * sections that it touched.
 *
 * <pre>
 * snapshot = version u8, index var, term var, count var, (key var, length var, bytes)*, crc32c u32
 * key 0    epoch, charter, voters, operator session, smallest write quorum ever,
 *          feature level, settings, number of shards
 * key 1    answers to recent commands, kept for retries
 * key 2    buckets
 * key 3    nodes
 * key 4    ring changes and shard splits; absent until the first one
 * key 5    users; absent until the first one
 * key 6    jobs; absent until the first one
 * key 7    the change log; absent until it is first switched on
 * key 16+k shards 64k to 64k+63
 * </pre>
 */
public final class StateForm {

    /** The version of the format that this code writes, and the only one that it reads. */
    public static final int VERSION = 1;

    /** The longest snapshot that is read, in bytes: 1,024 nodes and 16,384 shards of nine replicas take less. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int HEAD = 0;
    private static final int RECENTS = 1;
    private static final int BUCKETS = 2;
    private static final int NODES = 3;
    private static final int HISTORY = 4;
    private static final int USERS = 5;
    private static final int JOBS = 6;
    private static final int CHANGE_LOG = 7;
    private static final int FIRST_SHARDS = 16;
    private static final int SHARDS_EACH = 64;
    private static final int MAX_SHARDS = 16_384;

    private StateForm() {}

    /**
     * The replicated state, with the index and term of the last Raft log entry that was applied to it.
     *
     * @param index 0 before the first entry
     */
    public record Snapshot(long index, long term, AuthorityState state) {}

    /** The binary form of a snapshot: equal snapshots have equal bytes. */
    public static byte[] encode(Snapshot snapshot) {
        return encode(snapshot.index(), snapshot.term(), sections(snapshot.state()));
    }

    public static byte[] encode(long index, long term, SortedMap<Integer, byte[]> sections) {
        WireWriter out = new WireWriter();
        out.putByte(VERSION).putVar(index).putVar(term).putVar(sections.size());
        sections.forEach((key, bytes) -> out.putVar(key).putBytes(bytes));
        return out.putInt(Checksum.of(out.array(), 0, out.size())).toBytes();
    }

    /**
     * Reads a snapshot that fills the whole array.
     *
     * @throws MalformedException when the bytes are anything but exactly one snapshot
     */
    public static Snapshot decode(byte[] bytes) {
        StoreBatch whole = readBatch(bytes);
        return new Snapshot(whole.index(), whole.term(), read(whole.sections()));
    }

    /**
     * The disk write that turns the stored state {@code before} into {@code after}. The encoded state is divided into
     * sections, and the batch contains only those that differ.
     *
     * @param stored the encoded form of {@code before}
     */
    public static StoreBatch batch(StoredState stored, AuthorityState before, Snapshot after) {
        SortedMap<Integer, byte[]> changed = sections(before, after.state());
        changed.entrySet()
                .removeIf(
                        each -> Arrays.equals(each.getValue(), stored.sections().get(each.getKey())));
        return new StoreBatch(after.index(), after.term(), changed);
    }

    /**
     * Decodes a set of sections of the encoded state: either the changed ones of one disk write, or all of them in a
     * snapshot.
     */
    static StoreBatch readBatch(byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < 1 || bytes.length > MAX_BYTES) {
            throw new MalformedException("an authority state of " + bytes.length + " bytes");
        }
        if (new WireReader(bytes, end, Integer.BYTES).getInt() != Checksum.of(bytes, 0, end)) {
            throw new MalformedException("an authority state with a wrong checksum");
        }
        WireReader in = new WireReader(bytes, 0, end);
        int version = in.getByte();
        if (version != VERSION) {
            throw new MalformedException("an authority state of version " + version + ", this node reads " + VERSION);
        }
        long index = in.getVar();
        long term = in.getVar();
        TreeMap<Integer, byte[]> sections = new TreeMap<>();
        for (int left = in.getCount(2); left > 0; left--) {
            sections.put(Texts.smallNumber(in), in.getBytes());
        }
        in.end();
        return new StoreBatch(index, term, sections);
    }

    /**
     * Encodes a state as separate sections, such as nodes, buckets and groups of shards, so that each can be stored
     * under its own key.
     */
    public static SortedMap<Integer, byte[]> sections(AuthorityState state) {
        return sections(AuthorityState.EMPTY, state);
    }

    /** Leaves out those of the large sections that are as they were before. */
    private static SortedMap<Integer, byte[]> sections(AuthorityState before, AuthorityState state) {
        TreeMap<Integer, byte[]> sections = new TreeMap<>();
        sections.put(HEAD, head(state));
        WireWriter recents = new WireWriter();
        state.recents().write(recents);
        sections.put(RECENTS, recents.toBytes());
        WireWriter buckets = new WireWriter();
        buckets.putList(state.buckets(), bucket -> bucket.write(buckets));
        sections.put(BUCKETS, buckets.toBytes());
        WireWriter nodes = new WireWriter();
        nodes.putVar(state.nodes().size());
        state.nodes().values().forEach(node -> node.write(nodes));
        sections.put(NODES, nodes.toBytes());
        putOptional(before, state, sections);
        putShards(before.shards(), state.shards(), sections);
        return sections;
    }

    private static void putOptional(AuthorityState before, AuthorityState state, Map<Integer, byte[]> sections) {
        if (!Objects.equals(state.history(), before.history())) {
            sections.put(HISTORY, state.history().encode());
        }
        if (!state.users().equals(before.users())) {
            sections.put(USERS, state.users().encode());
        }
        if (!state.jobs().equals(before.jobs())) {
            sections.put(JOBS, state.jobs().encode());
        }
        if (!state.changeLog().equals(before.changeLog())) {
            sections.put(CHANGE_LOG, state.changeLog().encode());
        }
    }

    private static void putShards(List<ShardState> before, List<ShardState> shards, Map<Integer, byte[]> sections) {
        for (int first = 0; first < shards.size(); first += SHARDS_EACH) {
            int end = Math.min(shards.size(), first + SHARDS_EACH);
            List<ShardState> section = shards.subList(first, end);
            if (before.size() != shards.size() || !section.equals(before.subList(first, end))) {
                WireWriter out = new WireWriter();
                section.forEach(shard -> shard.write(out));
                sections.put(FIRST_SHARDS + first / SHARDS_EACH, out.toBytes());
            }
        }
    }

    private static byte[] head(AuthorityState state) {
        WireWriter out = new WireWriter();
        out.putVar(state.epoch());
        if (state.isFounded()) {
            state.charter().write(out);
        }
        out.putList(state.voters(), voter -> voter.write(out));
        out.putVar(state.session().number()).putText(state.session().operator());
        out.putVar(state.weakestWrite())
                .putVar(state.featureLevel())
                .putVar(state.settings().size());
        state.settings().forEach((setting, value) -> out.putEnum(setting).putVar(value));
        return out.putVar(state.shards().size()).toBytes();
    }

    /**
     * Decodes a state from the sections into which {@link #sections} divided it.
     *
     * @throws MalformedException when a section is missing, unexpected or malformed
     */
    static AuthorityState read(SortedMap<Integer, byte[]> sections) {
        try {
            TreeMap<Integer, byte[]> left = new TreeMap<>(sections);
            StateDraft draft = new StateDraft(AuthorityState.EMPTY);
            int shards = readHead(draft, take(left, HEAD));
            draft.recents = whole(take(left, RECENTS), Recents::read);
            draft.buckets.addAll(whole(take(left, BUCKETS), in -> in.getList(5, BucketSettings::read)));
            whole(take(left, NODES), in -> in.getList(NodeId.BYTES, NodeEntry::read))
                    .forEach(draft::put);
            draft.history = left.containsKey(HISTORY) ? whole(take(left, HISTORY), RingHistory::read) : draft.history;
            draft.users = left.containsKey(USERS) ? whole(take(left, USERS), Users::read) : draft.users;
            draft.jobs = left.containsKey(JOBS) ? whole(take(left, JOBS), Jobs::read) : draft.jobs;
            draft.changeLog =
                    left.containsKey(CHANGE_LOG) ? whole(take(left, CHANGE_LOG), ChangeLog::read) : draft.changeLog;
            for (int first = 0; first < shards; first += SHARDS_EACH) {
                readShards(
                        draft, Math.min(shards, first + SHARDS_EACH), take(left, FIRST_SHARDS + first / SHARDS_EACH));
            }
            if (!left.isEmpty()) {
                throw new MalformedException("sections of an authority state that do not belong: " + left.keySet());
            }
            requireConsistent(draft);
            return draft.toState();
        } catch (IllegalArgumentException outOfBounds) {
            throw new MalformedException("an authority state: " + outOfBounds.getMessage());
        }
    }

    private static int readHead(StateDraft draft, WireReader in) {
        draft.epoch = in.getVar();
        if (draft.epoch < 0) {
            throw new MalformedException("an authority state of epoch " + draft.epoch);
        }
        draft.charter = draft.epoch > 0 ? Charter.read(in) : Charter.NONE;
        draft.voters = in.getList(NodeId.BYTES, NodeId::read);
        draft.session = new OperatorSession(in.getVar(), Texts.read(in, Texts.MAX_NAME_BYTES));
        draft.weakestWrite = Texts.smallNumber(in);
        draft.featureLevel = Texts.smallNumber(in);
        for (int left = in.getCount(2); left > 0; left--) {
            draft.settings.put(in.getEnum(ClusterSetting.values()), in.getVar());
        }
        int shards = Texts.smallNumber(in);
        in.end();
        if (shards > MAX_SHARDS) {
            throw new MalformedException("an authority state of " + shards + " shards, at most " + MAX_SHARDS);
        }
        return shards;
    }

    private static void readShards(StateDraft draft, int end, WireReader in) {
        while (draft.shards.size() < end) {
            draft.shards.add(ShardState.read(draft.shards.size(), in));
        }
        in.end();
    }

    private static void requireConsistent(StateDraft draft) {
        List<NodeId> unknown = new ArrayList<>(draft.voters);
        draft.shards.forEach(shard -> unknown.addAll(shard.entry().replicas()));
        unknown.removeIf(draft.nodes::containsKey);
        if (!unknown.isEmpty()) {
            throw new MalformedException("an authority state names unknown nodes: " + unknown);
        }
    }

    private static WireReader take(Map<Integer, byte[]> sections, int key) {
        byte[] bytes = sections.remove(key);
        if (bytes == null) {
            throw new MalformedException("an authority state without section " + key);
        }
        return new WireReader(bytes);
    }

    private static <T> T whole(WireReader in, Function<WireReader, T> form) {
        T value = form.apply(in);
        in.end();
        return value;
    }
}
