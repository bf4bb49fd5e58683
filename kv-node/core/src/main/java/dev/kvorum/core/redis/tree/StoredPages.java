package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.version.ExpiringHash;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Works on the stored bytes of a paged collection outside a program, one page at a time. */
public final class StoredPages {

    /** Far more than a tree reaches; damaged links might lead in a circle. */
    private static final int MAX_DEPTH = 16;

    private StoredPages() {}

    /**
     * Shows the entries of each tree in order. Throws a command's error if a page is missing or damaged.
     *
     * @param pages gives no bytes for a page that does not exist
     */
    public static void eachElement(byte[] value, Function<PageId, byte[]> pages, Consumer<Tree.Entry> sink) {
        for (byte[] tree : PagedTree.treesIn(value)) {
            if (PagedTree.isRoot(tree)) {
                Page root = Page.parse(tree, Page.ROOT);
                walk(root.value(1), pages, sink, 0);
                walk(pages.apply(root.link(0).id()), pages, sink, 0);
                walk(root.value(2), pages, sink, 0);
            } else {
                walk(tree, pages, sink, 0);
            }
        }
    }

    /** The same collection as one value. Fails like {@link #eachElement}. */
    public static byte[] flattened(byte[] value, Function<PageId, byte[]> pages) {
        return withEachTree(value, tree -> {
            List<Tree.Entry> elements = new ArrayList<>();
            eachElement(tree, pages, elements::add);
            return PagedTree.valueOf(elements);
        });
    }

    private static byte[] withEachTree(byte[] value, UnaryOperator<byte[]> change) {
        if (!ExpiringHash.isFormOf(value)) {
            return change.apply(value);
        }
        ExpiringHash hash = ExpiringHash.of(value);
        return new ExpiringHash(
                        hash.firstMs(),
                        hash.lastMs(),
                        hash.changeId(),
                        change.apply(hash.lasting()),
                        change.apply(hash.expiring()))
                .toValue();
    }

    private static void walk(byte[] bytes, Function<PageId, byte[]> pages, Consumer<Tree.Entry> sink, int depth) {
        Page page = Page.parse(bytes, depth < MAX_DEPTH ? Page.INNER : Page.LEAF);
        for (int at = 0; at < page.count; at++) {
            if (page.isLeaf()) {
                sink.accept(new Tree.Entry(page.name(at, Integer.MAX_VALUE), page.value(at)));
            } else {
                walk(pages.apply(page.link(at).id()), pages, sink, depth + 1);
            }
        }
    }

    /** A key's value or a page, with other ids in its links. */
    public static byte[] relinked(byte[] bytes, UnaryOperator<PageId> renamed) {
        return withEachTree(bytes, tree -> withLinks(tree, renamed));
    }

    private static byte[] withLinks(byte[] bytes, UnaryOperator<PageId> renamed) {
        Page page = Page.parse(bytes, Page.ROOT);
        if (page.isLeaf()) {
            return bytes;
        }
        WireWriter out = new WireWriter(bytes.length).putByte(bytes[0]);
        for (int at = 0; at < page.count; at++) {
            out.putBytes(page.name(at, Integer.MAX_VALUE));
            if (at < page.links()) {
                Link link = page.link(at);
                out.putBytes(new Link(renamed.apply(link.id()), link.elements(), link.bytes()).toBytes());
            } else {
                out.putBytes(page.value(at));
            }
        }
        return out.toBytes();
    }
}
