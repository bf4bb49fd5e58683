package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The pages that the last convoys of a lane have used, by the convoys' keys. The next convoy of a busy queue asks for
 * them along with its keys. Otherwise each level of a tree would cost another run of all its scripts.
 */
final class RecentPages {

    private static final int MAX_KEYS = 32;
    private static final int MAX_PAGES = 192;
    private static final int MAX_PAGE_BYTES = 16 << 10;

    private final LinkedHashMap<Key, List<Key>> byFirstKey = new LinkedHashMap<>(0);

    List<Key> of(Key first) {
        return byFirstKey.getOrDefault(first, List.of());
    }

    /** Takes the newest objects of the used pages. A convoy that has used very many says little about the next. */
    void note(Key first, Map<Key, KvObject> used) {
        if (used.isEmpty() || used.size() > MAX_PAGES) {
            byFirstKey.remove(first);
            return;
        }
        List<Key> pages = new ArrayList<>(used.size());
        used.forEach((key, page) -> {
            if (page.valueBytes() > 0 && page.valueBytes() <= MAX_PAGE_BYTES) {
                pages.add(key);
            }
        });
        byFirstKey.putLast(first, pages);
        if (byFirstKey.size() > MAX_KEYS) {
            byFirstKey.pollFirstEntry();
        }
    }
}
