package dev.kvorum.core.redis.tree;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A string that is too large for one object. Its key's value is an inner page that links at least two <b>chunks</b>,
 * which are leaves of one element. All but the last have the same length. A chunk never changes once an answer has
 * named it, so a client can read the string chunk by chunk while others write it. Immutable.
 */
public record ChunkedString(List<PageId> chunks, int chunkBytes, int length) {

    public static final int CHUNK_BYTES = 128 << 10;

    /** To be {@link #written} to. */
    public static final ChunkedString EMPTY = new ChunkedString(List.of(), CHUNK_BYTES, 0);

    /** Throws a command's error if the value is damaged. */
    public static ChunkedString open(byte[] value) {
        Page links = Page.parse(value, Page.INNER);
        if (links.links() < 2) {
            throw Page.damaged();
        }
        return new ChunkedString(PagedTree.linksOf(value), (int) links.link(0).bytes(), (int) links.elementBytes());
    }

    /** No request has a negative revision. */
    public static ChunkedString of(Uploaded upload) {
        List<PageId> ids = IntStream.range(0, upload.chunks())
                .mapToObj(number -> new PageId(upload.id() | Long.MIN_VALUE, number).asChunk())
                .toList();
        return new ChunkedString(ids, upload.chunkBytes(), upload.length());
    }

    /** The stored form of a chunk. */
    public static byte[] page(byte[] content) {
        return Page.of(Page.LEAF, Page.NO_NAME, content).bytes;
    }

    public static byte[] content(byte[] page) {
        Page leaf = Page.parse(page, Page.LEAF);
        if (leaf.count != 1) {
            throw Page.damaged();
        }
        return leaf.value(0);
    }

    public byte[] toValue() {
        WireWriter out = new WireWriter().putByte(Page.INNER);
        for (int at = 0; at < chunks.size(); at++) {
            out.putBytes(Page.NO_NAME).putBytes(new Link(chunks.get(at), 1, bytesOf(at, length)).toBytes());
        }
        return out.toBytes();
    }

    /** The answer with the bytes between two offsets, of which there must be some. */
    public Answer.Streamed streamed(int from, int to, long revision) {
        List<byte[]> names = chunks.subList(from / chunkBytes, Math.ceilDiv(to, chunkBytes)).stream()
                .map(PageId::name)
                .toList();
        return new Answer.Streamed('$', to - from, from % chunkBytes, 0, revision, names);
    }

    public byte[] read(Pages pages, int from, int to) {
        byte[] part = new byte[to - from];
        int end = from < to ? Math.ceilDiv(to, chunkBytes) : 0;
        askFor(pages, IntStream.range(from / chunkBytes, end));
        for (int at = from / chunkBytes; at < end; at++) {
            copy(load(pages, at), at * chunkBytes, part, from);
        }
        return part;
    }

    /** The string with this part at the offset, and zeros before it if the string was shorter. */
    public ChunkedString written(Pages pages, int offset, byte[] part) {
        int newLength = Math.max(length, offset + part.length);
        int end = Math.ceilDiv(offset + part.length, chunkBytes);
        int first = Math.min(offset, length) / chunkBytes;
        askFor(pages, IntStream.range(first, Math.min(end, chunks.size())));
        List<PageId> ids = new ArrayList<>(chunks);
        for (int at = first; at < end; at++) {
            boolean isNew = at >= chunks.size();
            byte[] content = Arrays.copyOf(isNew ? new byte[0] : load(pages, at), bytesOf(at, newLength));
            copy(part, offset, content, at * chunkBytes);
            if (isNew) {
                ids.add(add(pages, content));
            } else if (pages.isUnshown(ids.get(at))) {
                pages.write(ids.get(at), page(content));
            } else {
                ids.set(at, add(pages, content));
            }
        }
        return new ChunkedString(ids, chunkBytes, newLength);
    }

    /** The same string in chunks of its own. */
    public ChunkedString copy(Pages pages, Pages into) {
        askFor(pages, IntStream.range(0, chunks.size()));
        return new ChunkedString(
                IntStream.range(0, chunks.size())
                        .mapToObj(at -> add(into, load(pages, at)))
                        .toList(),
                chunkBytes,
                length);
    }

    /** Copies what two parts of a string have in common. Each begins at its offset. */
    private static void copy(byte[] source, int sourceOffset, byte[] target, int targetOffset) {
        int from = Math.max(sourceOffset, targetOffset);
        int to = Math.min(sourceOffset + source.length, targetOffset + target.length);
        if (from < to) {
            System.arraycopy(source, from - sourceOffset, target, from - targetOffset, to - from);
        }
    }

    private int bytesOf(int chunk, int stringBytes) {
        return Math.min(chunkBytes, stringBytes - chunk * chunkBytes);
    }

    /** Lets all missing chunks be loaded together, not in one run each. */
    private void askFor(Pages pages, IntStream places) {
        boolean lacksAny = false;
        for (int at : pages.spills() ? new int[0] : places.toArray()) {
            if (pages.read(chunks.get(at)) == null) {
                lacksAny = true;
                pages.expect(chunkBytes);
            }
        }
        if (lacksAny) {
            throw new NotLoaded();
        }
    }

    private byte[] load(Pages pages, int at) {
        pages.makeRoom();
        byte[] page = pages.read(chunks.get(at));
        if (page == null) {
            throw new NotLoaded();
        }
        pages.spend(page.length / 8);
        byte[] content = content(page);
        if (content.length != bytesOf(at, length)) {
            throw Page.damaged();
        }
        return content;
    }

    private PageId add(Pages pages, byte[] content) {
        pages.makeRoom();
        pages.keep(chunkBytes);
        PageId id = pages.newId().asChunk();
        pages.write(id, page(content));
        return id;
    }
}
