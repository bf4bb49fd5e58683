package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.wire.WireWriter;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Works on the stored bytes of a paged collection outside a program, one page at a time. */
public final class StoredPages {

    /** Far more than a tree reaches; damaged links might lead in a circle. */
    private static final int MAX_DEPTH = 16;

    private StoredPages() {}

    /**
     * Shows the elements in order. Throws a command's error if a page is missing or damaged.
     *
     * @param pages gives no bytes for a page that does not exist
     */
    public static void eachElement(byte[] value, Function<PageId, byte[]> pages, Consumer<Tree.Entry> sink) {
        Page root = Page.parse(value, Page.ROOT);
        walk(root.value(1), pages, sink, 0);
        walk(pages.apply(root.link(0).id()), pages, sink, 0);
        walk(root.value(2), pages, sink, 0);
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
