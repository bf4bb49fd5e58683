package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.ElementScan;
import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Samples;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set in its tree, with two entries for each member. The lower half of the tree maps members to scores. The
 * upper half has names made of score and member, which sort as Redis sorts them. The layout is stored on disks.
 */
public record Scores(Tree tree) {

    private static final byte BY_MEMBER = 0;
    private static final byte BY_SCORE = 1;
    private static final byte[] NOTHING = {};

    static Scores of(Keyspace keyspace, byte[] key) {
        return new Scores(keyspace.tree(key, Kind.SORTED_SET));
    }

    /** Replaces the key in word 1 by these members, and answers their number. */
    static Answer store(Keyspace keyspace, Words words, List<Scored> members) {
        Events.replace(keyspace, 'z', words.name().toLowerCase(Locale.ROOT), words.get(1), members.size());
        Scores target = of(keyspace, words.get(1));
        members.forEach(scored -> target.put(scored.member(), scored.score()));
        return Answer.integer(members.size());
    }

    /** The entries of a tree with these members and scores, in their order. */
    public static List<Tree.Entry> entriesOf(Map<byte[], Double> scores) {
        List<Tree.Entry> entries = new ArrayList<>();
        scores.forEach((member, score) -> {
            entries.add(new Tree.Entry(byMember(member), coded(score)));
            entries.add(new Tree.Entry(byScore(score, member), NOTHING));
        });
        entries.sort(Comparator.comparing(Tree.Entry::name, Arrays::compareUnsigned));
        return entries;
    }

    /** All members, from the lowest score. */
    public List<Scored> all() {
        return range(ranks());
    }

    public long size() {
        return tree.size() / 2;
    }

    Ranks ranks() {
        return new Ranks(0, size());
    }

    @Nullable
    Double score(byte[] member) {
        byte[] code = tree.get(byMember(member));
        return code == null ? null : scoreAt(code, 0);
    }

    /** Loads the pages with both entries of these members together. */
    void load(List<byte[]> members) {
        tree.loadFor(members, member -> {
            Double score = score(member);
            if (score != null) {
                rank(score, member);
            }
        });
    }

    void put(byte[] member, double score) {
        byte[] former = tree.put(byMember(member), coded(score));
        if (former != null) {
            tree.remove(byScore(scoreAt(former, 0), member));
        }
        tree.put(byScore(score, member), NOTHING);
    }

    boolean remove(byte[] member) {
        byte[] former = tree.remove(byMember(member));
        return former != null && tree.remove(byScore(scoreAt(former, 0), member)) != null;
    }

    /** Removes the members of these ranks, and returns them. */
    List<Scored> take(Ranks ranks) {
        List<Scored> taken = range(ranks);
        tree.loadFor(taken, scored -> score(scored.member()));
        inUpperHalf(ranks).removeFrom(tree);
        taken.forEach(scored -> tree.remove(byMember(scored.member())));
        return taken;
    }

    /** Removes the members of these ranks. If most go, it reads only those that stay, and indexes them anew. */
    void drop(Ranks ranks) {
        long size = size();
        if (ranks.size() <= size / 2) {
            take(ranks);
            return;
        }
        List<Scored> kept = new ArrayList<>(range(new Ranks(0, ranks.from())));
        kept.addAll(range(new Ranks(ranks.to(), size)));
        inUpperHalf(ranks).removeFrom(tree);
        tree.removeRange(0, size);
        kept.forEach(scored -> tree.put(byMember(scored.member()), coded(scored.score())));
    }

    List<Scored> range(Ranks ranks) {
        return scored(inUpperHalf(ranks).in(tree));
    }

    /** How many members sort before this one, which need not exist. */
    long rank(double score, byte[] member) {
        return tree.rank(byScore(score, member)) - size();
    }

    long countBelow(double score) {
        return rank(score, NOTHING);
    }

    long countUpTo(double score) {
        return score == Double.POSITIVE_INFINITY ? size() : countBelow(Math.nextUp(score));
    }

    List<Scored> draw(Keyspace keyspace, long count) {
        return scored(Samples.draw(keyspace, tree, size(), tree.size(), count));
    }

    Answer scan(Keyspace keyspace, ElementScan scan) {
        return scan.run(
                keyspace,
                tree,
                new byte[] {BY_MEMBER},
                0,
                size(),
                code -> Answer.bulk(Numbers.format(scoreAt(code, 0))));
    }

    private Ranks inUpperHalf(Ranks ranks) {
        return new Ranks(size() + ranks.from(), size() + ranks.to());
    }

    private static List<Scored> scored(List<Tree.Entry> entries) {
        return entries.stream()
                .map(Tree.Entry::name)
                .map(name -> new Scored(Arrays.copyOfRange(name, 1 + Long.BYTES, name.length), scoreAt(name, 1)))
                .toList();
    }

    private static byte[] byMember(byte[] member) {
        byte[] name = Elements.name(member);
        return ByteBuffer.allocate(1 + name.length).put(BY_MEMBER).put(name).array();
    }

    private static byte[] byScore(double score, byte[] member) {
        return ByteBuffer.allocate(1 + Long.BYTES + member.length)
                .put(BY_SCORE)
                .putLong(code(score))
                .put(member)
                .array();
    }

    private static byte[] coded(double score) {
        return ByteBuffer.allocate(Long.BYTES).putLong(code(score)).array();
    }

    /** Bits whose unsigned order is that of the scores. Adding zero turns -0 into 0. */
    private static long code(double score) {
        long bits = Double.doubleToLongBits(score + 0.0);
        return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
    }

    private static double scoreAt(byte[] bytes, int at) {
        long code = ByteBuffer.wrap(bytes).getLong(at);
        return Double.longBitsToDouble(code < 0 ? code ^ Long.MIN_VALUE : ~code);
    }
}
