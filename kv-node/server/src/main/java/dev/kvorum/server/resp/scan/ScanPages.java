package dev.kvorum.server.resp.scan;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing.Found;
import dev.kvorum.core.redis.keys.ScanCursor;
import dev.kvorum.core.redis.keys.ScanOptions;
import dev.kvorum.core.ring.Key;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the listing of the cluster's keys into the pages of {@code SCAN}, on one event loop. A page ends between two
 * slots if it can. Within a large slot its {@link ScanCursor} names the next key by a hash, because the key itself does
 * not fit. The loop that gave out the cursor remembers the position; any other searches the slot for that key. If the
 * key is gone, the slot is listed again from its start, so that keys repeat but none is missed. The Java client
 * drops such repeats, and relies on keys ascending within a slot.
 */
public final class ScanPages {

    private static final int LEAST_LISTED = 100;
    private static final int MAX_REMEMBERED = 256;
    private static final int MAX_REMEMBERED_BYTES = 256 << 10;

    /** After so many listings a search answers with an empty page and the same cursor, before its client times out. */
    private static final int SEARCH_LISTINGS = 16;

    private final SequencedMap<ScanCursor, Place> places = new LinkedHashMap<>();

    /** Lists at most {@code limit} keys of the cluster that follow a position. Completes on the calling loop. */
    @FunctionalInterface
    interface Lister {
        Future<Found> after(ScanPosition position, int limit);
    }

    /**
     * The keys of one page.
     *
     * @param disputed holds those of the keys that must be read to know whether they have a value
     * @param next null at the end of the walk
     */
    public record Page(
            List<Key> keys, List<Key> disputed, @Nullable ScanCursor next) {}

    /** How far the search for the key of a cursor has come. */
    private record Place(ScanPosition position, Stage stage) {}

    private enum Stage {
        /** The search began at another cursor's position in the slot, which usually is an earlier page's. */
        FROM_NEARBY,
        FROM_START,
        FOUND
    }

    /** How many keys one page looks at. Each page asks other nodes, so very small ones are not worth their cost. */
    public static int limitFor(ScanOptions options) {
        return options.pattern() == null
                ? Math.clamp(options.count(), LEAST_LISTED, ScanMessage.MAX_KEYS)
                : ScanMessage.MAX_KEYS;
    }

    /**
     * Reads the page at a cursor.
     *
     * @param limit at least 2, because a page that ends within a slot keeps its last key back for the cursor
     */
    public Future<Page> page(Lister lister, ScanCursor cursor, int limit) {
        if (cursor.mark() == 0) {
            return list(lister, ScanPosition.before(cursor.slot()), limit);
        }
        return search(lister, cursor, firstPlace(cursor), SEARCH_LISTINGS).compose(place -> {
            remember(cursor, place);
            return place.stage() == Stage.FOUND
                    ? list(lister, place.position(), limit)
                    : Future.succeededFuture(new Page(List.of(), List.of(), cursor));
        });
    }

    private Place firstPlace(ScanCursor cursor) {
        Place known = places.get(cursor);
        if (known != null) {
            return known;
        }
        return places.reversed().values().stream()
                .filter(other -> other.position().slot() == cursor.slot())
                .findFirst()
                .map(other -> new Place(other.position(), Stage.FROM_NEARBY))
                .orElse(new Place(ScanPosition.before(cursor.slot()), Stage.FROM_START));
    }

    private void remember(ScanCursor cursor, Place place) {
        places.putLast(cursor, place);
        while (places.size() > MAX_REMEMBERED || keyBytes() > MAX_REMEMBERED_BYTES) {
            places.pollFirstEntry();
        }
    }

    private int keyBytes() {
        return places.values().stream()
                .map(place -> place.position().key())
                .mapToInt(key -> key == null ? 0 : key.length)
                .sum();
    }

    private static Future<Place> search(Lister lister, ScanCursor cursor, Place from, int listings) {
        if (from.stage() == Stage.FOUND || listings == 0) {
            return Future.succeededFuture(from);
        }
        return lister.after(from.position(), ScanMessage.MAX_KEYS)
                .compose(found -> search(lister, cursor, lookThrough(found, cursor, from), listings - 1));
    }

    private static Place lookThrough(Found found, ScanCursor cursor, Place from) {
        ScanPosition position = from.position();
        for (Key key : found.keys()) {
            if (ScanCursor.at(key).equals(cursor)) {
                return new Place(position, Stage.FOUND);
            }
            position = ScanPosition.behind(key);
        }
        if (found.reached().slot() == cursor.slot()) {
            return new Place(found.reached(), from.stage());
        }
        Stage next = from.stage() == Stage.FROM_NEARBY ? Stage.FROM_START : Stage.FOUND;
        return new Place(ScanPosition.before(cursor.slot()), next);
    }

    private Future<Page> list(Lister lister, ScanPosition from, int limit) {
        return listUntilCut(lister, new Found(List.of(), List.of(), from), limit)
                .map(found -> found.reached().slot() > from.slot() ? wholeSlots(found) : partOfSlot(found));
    }

    /** Lists until a cursor can show progress: the slot has ended, or there is a key to answer and one to name. */
    private static Future<Found> listUntilCut(Lister lister, Found before, int limit) {
        return lister.after(before.reached(), limit).compose(more -> {
            Found all = new Found(
                    joined(before.keys(), more.keys()), joined(before.disputed(), more.disputed()), more.reached());
            return all.reached().slot() > before.reached().slot() || all.keys().size() > 1
                    ? Future.succeededFuture(all)
                    : listUntilCut(lister, all, limit);
        });
    }

    private static List<Key> joined(List<Key> first, List<Key> second) {
        List<Key> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }

    private static Page wholeSlots(Found found) {
        int next = found.reached().slot();
        List<Key> keys = found.keys().stream().filter(key -> key.slot() < next).toList();
        return new Page(keys, found.disputed(), found.reached().isEnd() ? null : ScanCursor.before(next));
    }

    /** The cursor names a key that the client has not got yet, because many clients delete the keys that they get. */
    private Page partOfSlot(Found found) {
        List<Key> keys = found.keys().subList(0, found.keys().size() - 1);
        ScanCursor next = ScanCursor.at(found.keys().getLast());
        remember(next, new Place(ScanPosition.behind(keys.getLast()), Stage.FOUND));
        return new Page(keys, found.disputed(), next);
    }
}
