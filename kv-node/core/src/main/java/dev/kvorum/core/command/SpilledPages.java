package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changed pages of one run that lie in its scratch file. A deleted page has no bytes. */
public final class SpilledPages {

    /** About the heap for the place of one page. */
    static final int PLACE_BYTES = 112;

    /** A page that is written again may have grown a little. */
    private static final int BLOCK_BYTES = 512;

    private record Place(long offset, int length, int checksum, int capacity, boolean hasLinks) {}

    private final Supplier<Scratch> files;

    /** Stays the same, so that a reader on another thread fails once the file is closed. */
    private @Nullable Scratch scratch;

    private final Map<PageId, Place> places = new LinkedHashMap<>(0);

    SpilledPages(Supplier<Scratch> files) {
        this.files = files;
    }

    private Scratch file() {
        if (scratch == null) {
            scratch = files.get();
        }
        return scratch;
    }

    public boolean isEmpty() {
        return places.isEmpty();
    }

    Set<PageId> ids() {
        return places.keySet();
    }

    void put(PageId id, byte[] page) {
        int checksum = Scratch.Extent.of(0, page).checksum();
        Place former = places.get(id);
        boolean hasLinks = !PagedTree.isLeaf(page);
        if (page.length == 0) {
            places.put(id, new Place(0, 0, 0, 0, false));
        } else if (former != null && page.length <= former.capacity) {
            file().overwrite(former.offset, page);
            places.put(id, new Place(former.offset, page.length, checksum, former.capacity, hasLinks));
        } else {
            int capacity = former == null ? page.length : Math.ceilDiv(page.length, BLOCK_BYTES) * BLOCK_BYTES;
            long offset = file().append(Arrays.copyOf(page, capacity)).offset();
            places.put(id, new Place(offset, page.length, checksum, capacity, hasLinks));
        }
    }

    /** Null if the page is not here. */
    byte @Nullable [] get(PageId id) {
        Place place = places.get(id);
        if (place == null) {
            return null;
        }
        return place.length == 0
                ? new byte[0]
                : file().read(new Scratch.Extent(place.offset, place.length, place.checksum));
    }

    /**
     * Finds the pages that have lost their link, and takes those out of the change that the run has made itself.
     *
     * @param cut the former links of the changed keys, to which this adds
     * @param relinked the changed keys' objects
     * @param formerLinks of a page before the run
     */
    List<PageId> orphans(
            Set<PageId> cut, List<KvObject> relinked, long revision, Function<PageId, List<PageId>> formerLinks) {
        places.forEach((id, place) -> {
            if (place.hasLinks || place.length == 0) {
                Set<PageId> kept = new HashSet<>(linksOf(id));
                formerLinks.apply(id).stream()
                        .filter(link -> !kept.contains(link))
                        .forEach(cut::add);
            }
        });
        BitSet linked = new BitSet();
        Consumer<PageId> onLink = link -> {
            cut.remove(link);
            if (link.revision() == revision) {
                linked.set(link.index());
            }
        };
        relinked.forEach(object -> Orphans.linksOf(object).forEach(onLink));
        places.keySet().forEach(id -> linksOf(id).forEach(onLink));
        ArrayDeque<PageId> unlinked = new ArrayDeque<>(cut);
        places.keySet().stream()
                .filter(id -> id.revision() == revision && !linked.get(id.index()))
                .forEach(unlinked::add);
        return withoutNew(unlinked, revision);
    }

    /** A temporary collection is thus never published. Chunks stay, because an answer may name them. */
    private List<PageId> withoutNew(ArrayDeque<PageId> unlinked, long revision) {
        List<PageId> orphans = new ArrayList<>();
        for (PageId id = unlinked.poll(); id != null; id = unlinked.poll()) {
            Place place = places.get(id);
            if (id.revision() == revision && !id.isChunk()) {
                unlinked.addAll(linksOf(id));
                places.remove(id);
            } else if (place == null || place.length > 0) {
                orphans.add(id);
            }
        }
        return orphans;
    }

    /** Reads no leaf. */
    private List<PageId> linksOf(PageId id) {
        Place place = places.get(id);
        return place != null && place.hasLinks ? PagedTree.linksOf(Objects.requireNonNull(get(id))) : List.of();
    }

    /** The objects, each of which is read from the file when it is asked for. Their revision is still to be set. */
    public Stream<Map.Entry<Key, KvObject>> objects(Key inSlot, long revision) {
        return places.keySet().stream().map(id -> {
            byte[] page = Objects.requireNonNull(get(id));
            Edit edit = page.length == 0 ? Edit.DELETION : DraftPages.editOf(page);
            return Map.entry(
                    inSlot.hidden(id.name()),
                    KvObject.ABSENT.overwriteAll(edit.sibling(new Dot(0, revision), revision)));
        });
    }
}
