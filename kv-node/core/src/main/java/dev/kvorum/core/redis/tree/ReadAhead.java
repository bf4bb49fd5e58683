package dev.kvorum.core.redis.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Chooses the pages to load along with those that a run has lacked. A loop that walks along a collection would
 * otherwise run again for each page. The further it has come, the more is read ahead. One that jumps about
 * gets all neighbours of the pages that it lacks.
 */
public final class ReadAhead {

    private static final int LEAST_WALKED = 2;
    private static final int GROWTH = 4;

    private final long reservedBytes;
    private long leftBytes;

    /** @param maxRandomBytes how much of {@code maxBytes} may go to pages towards which no loop walks */
    public ReadAhead(long maxBytes, long maxRandomBytes) {
        this.reservedBytes = Math.max(0, maxBytes - maxRandomBytes);
        this.leftBytes = maxBytes;
    }

    /** Chooses among the children of this page. */
    public List<PageId> below(byte[] parent, Predicate<PageId> isLoaded, Predicate<PageId> isLacked) {
        List<PageId> chosen = new ArrayList<>(0);
        if (!PagedTree.linksOf(parent).isEmpty() && parent[0] == Page.INNER) {
            Page page = Page.parse(parent, Page.INNER);
            List<Link> links =
                    IntStream.range(0, page.links()).mapToObj(page::link).toList();
            walk(links, isLoaded, isLacked, chosen);
            walk(links.reversed(), isLoaded, isLacked, chosen);
            if (chosen.isEmpty() && links.stream().map(Link::id).anyMatch(isLacked)) {
                for (Link link : links) {
                    if (!isLoaded.test(link.id()) && link.pageBytes() <= leftBytes - reservedBytes) {
                        leftBytes -= link.pageBytes();
                        chosen.add(link.id());
                    }
                }
            }
        }
        return chosen;
    }

    /** Chooses the pages behind a lacked one that follows a row of loaded ones. */
    private void walk(List<Link> links, Predicate<PageId> isLoaded, Predicate<PageId> isLacked, List<PageId> chosen) {
        int walked = 0;
        int wanted = 0;
        for (Link link : links) {
            if (isLoaded.test(link.id())) {
                walked++;
                wanted = 0;
                continue;
            }
            if (isLacked.test(link.id())) {
                wanted = walked >= LEAST_WALKED ? GROWTH * walked : wanted;
            } else if (wanted-- > 0 && link.pageBytes() <= leftBytes) {
                leftBytes -= link.pageBytes();
                chosen.add(link.id());
            }
            walked = 0;
        }
    }
}
