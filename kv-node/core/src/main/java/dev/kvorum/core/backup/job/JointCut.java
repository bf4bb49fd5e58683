package dev.kvorum.core.backup.job;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The cuts of all shards, taken together so that they hold each transaction across slots whole or not at all (rules T14
 * and T15). A stage begins when all shards have passed the one before. Immutable.
 *
 * @param number rises whenever all cuts are given up. A report counts only under the present one
 * @param failures how many in a row were given up before all shards were pinned
 * @param restarts how many were given up later
 * @param sources by shard, the node whose cut counts; fixed from {@link Stage#CLOSING} on
 * @param passed the shards that have passed this stage
 */
public record JointCut(
        int number,
        Stage stage,
        int failures,
        int restarts,
        SortedMap<Integer, NodeId> sources,
        SortedSet<Integer> passed) {

    public static final JointCut NONE = blank(0, Stage.NEEDLESS, 0, 0);

    /** Stored by ordinal. */
    public enum Stage {
        /** No bucket has transactions across slots, so each range is cut on its own. */
        NEEDLESS,
        /** Each shard catches up once. That may take long, so moves go on, and interrupt some cuts. */
        CATCHING_UP,
        /** Moves wait from here on, and the interrupted cuts catch up again. */
        SETTLING,
        /** Each shard closes, and passes when it has no intent. */
        CLOSING,
        /** Each shard reopens as its snapshot is fixed, and passes when that is confirmed. */
        PINNING,
        UPLOADING,
        /** A shard has lacked replicas for too long. Each range is cut on its own, and the backup is partial. */
        WAIVED
    }

    public JointCut {
        sources = Collections.unmodifiableSortedMap(new TreeMap<>(sources));
        passed = Collections.unmodifiableSortedSet(new TreeSet<>(passed));
    }

    private static JointCut blank(int number, Stage stage, int failures, int restarts) {
        return new JointCut(number, stage, failures, restarts, new TreeMap<>(), new TreeSet<>());
    }

    /** Whether the ranges of the running backup must come from this joint cut. */
    public boolean applies() {
        return stage != Stage.NEEDLESS && stage != Stage.WAIVED;
    }

    /** Whether it is in one of the short stages, which a new epoch of any shard would interrupt. */
    public boolean holdsMoves() {
        return stage == Stage.SETTLING || stage == Stage.CLOSING || stage == Stage.PINNING;
    }

    /** Whether a node may still begin a cut. */
    public boolean seeksSources() {
        return stage == Stage.CATCHING_UP || stage == Stage.SETTLING;
    }

    boolean isAt(int wantedNumber, Stage wantedStage) {
        return number == wantedNumber && stage == wantedStage;
    }

    /** The one that replaces this. */
    JointCut next() {
        return stage == Stage.UPLOADING
                ? blank(number + 1, Stage.CATCHING_UP, 0, restarts + 1)
                : blank(number + 1, Stage.CATCHING_UP, applies() ? failures + 1 : 0, restarts);
    }

    JointCut waived() {
        return blank(number + 1, Stage.WAIVED, failures, restarts);
    }

    JointCut after(JobChange.Pass pass, int shards) {
        if (!isAt(pass.cut(), pass.stage()) || !(seeksSources() || holdsMoves())) {
            return this;
        }
        var nextSources = new TreeMap<>(sources);
        var nextPassed = new TreeSet<>(passed);
        for (int shard : pass.shards()) {
            if (shard < shards && (seeksSources() || pass.node().equals(sources.get(shard)))) {
                nextSources.put(shard, pass.node());
                nextPassed.add(shard);
            }
        }
        return nextPassed.size() < shards
                ? new JointCut(number, stage, failures, restarts, nextSources, nextPassed)
                : new JointCut(number, nextStage(), failures, restarts, nextSources, new TreeSet<>());
    }

    private Stage nextStage() {
        return switch (stage) {
            case CATCHING_UP -> Stage.SETTLING;
            case SETTLING -> Stage.CLOSING;
            case CLOSING -> Stage.PINNING;
            case PINNING -> Stage.UPLOADING;
            case NEEDLESS, UPLOADING, WAIVED -> stage;
        };
    }

    void write(WireWriter out) {
        var byNode = new TreeMap<NodeId, List<Integer>>();
        sources.forEach((shard, node) ->
                byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(shard));
        out.putVar(byNode.size());
        byNode.forEach((node, shards) -> {
            node.write(out);
            writeShards(shards, out);
        });
        writeShards(passed, out.putInt(number).putEnum(stage).putInt(failures).putInt(restarts));
    }

    static JointCut read(WireReader in) {
        var sources = new TreeMap<Integer, NodeId>();
        for (int left = in.getCount(NodeId.BYTES); left > 0; left--) {
            NodeId node = NodeId.read(in);
            readShards(in).forEach(shard -> sources.put(shard, node));
        }
        return new JointCut(in.getInt(), in.getEnum(Stage.values()), in.getInt(), in.getInt(), sources, readShards(in));
    }

    static void writeShards(Collection<Integer> shards, WireWriter out) {
        BitSet bits = new BitSet();
        shards.forEach(bits::set);
        out.putBytes(bits.toByteArray());
    }

    static SortedSet<Integer> readShards(WireReader in) {
        return new TreeSet<>(BitSet.valueOf(in.getBytes()).stream().boxed().toList());
    }
}
