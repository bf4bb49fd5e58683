package dev.kvorum.sim.check;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.world.Node;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds leaked and missing pages on a disk. */
public final class PageChecker {
    private PageChecker() {}

    /** Looks at the chosen keys. Every expiry is short, so only keys without one may keep their pages. */
    public static boolean hasExactPages(Node node, Predicate<Key> chosen) {
        Set<Key> pages = new HashSet<>();
        ArrayDeque<Key> named = new ArrayDeque<>();
        for (Key key : node.disk().contents().keySet()) {
            Sibling value = chosen.test(key) ? node.disk().newest(key).latest() : null;
            if (value == null || value.kind() == Kind.TOMBSTONE) {
                continue;
            }
            if (key.isHidden() && PageId.named(key.bytes()) != null) {
                pages.add(key);
            } else if (!key.isHidden() && value.expiresAtMs() == 0) {
                named.addAll(links(node, key));
            }
        }
        while (!named.isEmpty() && pages.remove(named.element())) {
            named.addAll(links(node, named.remove()));
        }
        return named.isEmpty() && pages.isEmpty();
    }

    private static List<Key> links(Node node, Key key) {
        return Orphans.linksOf(node.disk().newest(key)).stream()
                .map(id -> key.hidden(id.name()))
                .toList();
    }
}
