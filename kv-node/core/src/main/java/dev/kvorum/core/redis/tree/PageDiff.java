package dev.kvorum.core.redis.tree;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Describes a page by its differences from an earlier version. The description is a row of edits, each with the number
 * of bytes to keep, the number to skip, and the bytes to insert. What follows the last edit is kept.
 */
public final class PageDiff {

    private final byte[] former;
    private final byte[] page;
    private final WireWriter out = new WireWriter(64);

    /** Where the last edit ends in the former version. */
    private int formerEnd;

    private PageDiff(byte[] former, byte[] page) {
        this.former = former;
        this.page = page;
    }

    /** Null unless both objects are versions of a page, and the edits save at least half of it. */
    public static byte @Nullable [] between(Key key, KvObject former, KvObject next) {
        Sibling base = former.latest();
        Sibling page = next.latest();
        return base != null
                        && page != null
                        && isPage(base)
                        && isPage(page)
                        && key.isHidden()
                        && PageId.named(key.bytes()) != null
                ? between(base.value(), page.value())
                : null;
    }

    private static boolean isPage(Sibling value) {
        return value.kind() == Kind.LIST
                && value.expiresAtMs() == 0
                && value.contentType().isEmpty();
    }

    static byte @Nullable [] between(byte[] former, byte[] page) {
        if (former.length == 0 || page.length == 0 || former[0] != page[0]) {
            return null;
        }
        var diff = new PageDiff(former, page);
        try {
            diff.compare();
        } catch (MalformedException _) {
            return null;
        }
        return diff.out.size() > page.length / 2 ? null : diff.out.toBytes();
    }

    public static byte[] apply(byte[] former, byte[] edits) {
        WireReader in = new WireReader(edits);
        WireWriter page = new WireWriter(former.length + edits.length);
        int at = 0;
        while (in.remaining() > 0) {
            int kept = (int) in.getVar();
            page.putRaw(former, at, kept);
            at += kept + (int) in.getVar();
            page.putRaw(in.getBytes());
        }
        return page.putRaw(former, at, former.length - at).toBytes();
    }

    /** Merges the entries of both versions by their names. */
    private void compare() {
        int there = 1;
        int here = 1;
        while (there < former.length && here < page.length) {
            int same = Arrays.mismatch(former, there, former.length, page, here, page.length);
            if (same < 0) {
                return;
            }
            int firstDifferent = entryAt(there, there + same);
            here += firstDifferent - there;
            there = firstDifferent;
            if (there < former.length && here < page.length) {
                int order = order(there, here);
                int formerNext = order <= 0 ? Page.after(former, Page.after(former, there)) : there;
                int next = order >= 0 ? Page.after(page, Page.after(page, here)) : here;
                edit(there, formerNext, here, next);
                there = formerNext;
                here = next;
            }
        }
        if (there < former.length || here < page.length) {
            edit(there, former.length, here, page.length);
        }
    }

    /** Where the former version's entry begins that holds this offset, or its end. */
    private int entryAt(int from, int offset) {
        int at = from;
        while (at < offset) {
            int next = Page.after(former, Page.after(former, at));
            if (next > offset) {
                break;
            }
            at = next;
        }
        return at;
    }

    /** The elements of a list have no names, so the version with more bytes left is taken to have a further one. */
    private int order(int there, int here) {
        if (former[there] == 0 && page[here] == 0) {
            return Integer.compare(page.length - here, former.length - there);
        }
        return Arrays.compareUnsigned(
                former,
                Page.start(former, there),
                Page.after(former, there),
                page,
                Page.start(page, here),
                Page.after(page, here));
    }

    /** Leaves out what both ranges begin with, such as the name of a field that has got another value. */
    private void edit(int formerFrom, int formerTo, int from, int to) {
        int same = Math.max(0, Arrays.mismatch(former, formerFrom, formerTo, page, from, to));
        out.putVar(formerFrom + same - formerEnd).putVar(formerTo - formerFrom - same);
        out.putVar(to - from - same).putRaw(page, from + same, to - from - same);
        formerEnd = formerTo;
    }
}
