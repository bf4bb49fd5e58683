package dev.kvorum.server.value;

import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.Hash;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.Scores;
import dev.kvorum.core.redis.streams.StreamLog;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.Pages;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of collection, by the names that Redis's {@code TYPE} and the header {@code Kvorum-Kind} use. */
public enum CollectionKind {
    HASH,
    LIST,
    SET,
    ZSET,
    STREAM;

    /** Null if the value is no collection. */
    public static @Nullable CollectionKind of(Sibling value) {
        return switch (value.kind()) {
            case MAP -> HASH;
            case LIST -> LIST;
            case SET -> SET;
            case SORTED_SET -> ZSET;
            case STREAM -> STREAM;
            case TOMBSTONE, BYTES, JSON, COUNTER, CHUNKED, WITHHELD -> null;
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The command whose answer holds all elements. */
    public Words listing(byte[] key) {
        Words withoutKey = switch (this) {
            case HASH -> Words.of("HGETALL");
            case LIST -> Words.of("LRANGE", "0", "-1");
            case SET -> Words.of("SMEMBERS");
            case ZSET -> Words.of("ZRANGE", "0", "-1", "WITHSCORES");
            case STREAM -> Words.of("XRANGE", "-", "+");
        };
        List<byte[]> words = new ArrayList<>(withoutKey.all());
        words.add(1, key);
        return new Words(words, 2);
    }

    /** What {@link #listing} answers, for a value without pages. */
    Answer listed(byte[] value, long nowMs) {
        List<Tree> trees = trees(value);
        Tree tree = trees.getFirst();
        List<Answer> all = new ArrayList<>();
        switch (this) {
            case HASH ->
                Elements.all(hash(trees, nowMs))
                        .forEach(entry ->
                                Collections.addAll(all, Answer.bulk(entry.name()), Answer.bulk(entry.value())));
            case LIST -> tree.range(0, tree.size()).forEach(entry -> all.add(Answer.bulk(entry.value())));
            case SET -> Elements.all(tree).forEach(entry -> all.add(Answer.bulk(entry.name())));
            case ZSET ->
                new Scores(tree)
                        .all()
                        .forEach(
                                each -> Collections.addAll(all, Answer.bulk(each.member()), Answer.real(each.score())));
            case STREAM -> all.addAll(new StreamLog(tree).all());
        }
        return Answer.array(all);
    }

    private static List<Tree> trees(byte[] value) {
        return PagedTree.treesIn(value).stream()
                .<Tree>map(tree -> PagedTree.open(tree, Pages.NONE))
                .toList();
    }

    private static Hash hash(List<Tree> trees, long nowMs) {
        return new Hash(trees.getFirst(), trees.size() > 1 ? trees.getLast() : null, trees::getLast, nowMs);
    }

    /** Without its pages, the size of a hash includes the expired fields that its leader has yet to remove. */
    long size(byte[] value) {
        List<Tree> trees = trees(value);
        Tree tree = trees.getFirst();
        return switch (this) {
            case HASH -> hash(trees, 0).storedSize();
            case LIST, SET -> tree.size();
            case ZSET -> new Scores(tree).size();
            case STREAM -> new StreamLog(tree).size();
        };
    }
}
