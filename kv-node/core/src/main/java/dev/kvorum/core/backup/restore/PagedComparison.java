package dev.kvorum.core.backup.restore;

import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.StoredPages;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a key that a {@link PagedCopy} has kept has the backup's pages under other ids. That is so when a node
 * repeats a range, and its result must not say that data is missing. It stops at the first difference. The same
 * elements in other pages count as different.
 *
 * @param pages those of the backup
 * @param read reads a key of the running cluster
 */
public record PagedComparison(Key key, Function<PageId, byte[]> pages, Function<Key, ClientReply> read) {
    private static final PageId ANY = new PageId(0, 0);

    public RestoreCounts count(Sibling wanted, long beganMs) {
        Sibling found = valueOf(key);
        if (found == null) {
            return RestoreCounts.ofDifferent(key);
        }
        try {
            boolean isEqual = found.kind() == wanted.kind()
                    && found.expiresAtMs() == wanted.expiresAtMs()
                    && found.contentType().equals(wanted.contentType())
                    && areEqual(wanted.value(), found.value());
            return isEqual ? RestoreCounts.ofEqual(found.hlc(), beganMs) : RestoreCounts.ofDifferent(key);
        } catch (CommandError _) {
            return RestoreCounts.ofDifferent(key);
        }
    }

    private boolean areEqual(byte[] wanted, byte[] found) {
        if (!Arrays.equals(StoredPages.relinked(wanted, _ -> ANY), StoredPages.relinked(found, _ -> ANY))) {
            return false;
        }
        List<PageId> wantedLinks = PagedTree.linksOf(wanted);
        List<PageId> foundLinks = PagedTree.linksOf(found);
        for (int at = 0; at < wantedLinks.size(); at++) {
            Sibling page = valueOf(key.hidden(foundLinks.get(at).name()));
            if (page == null || !areEqual(pages.apply(wantedLinks.get(at)), page.value())) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Sibling valueOf(Key stored) {
        return read.apply(stored) instanceof ClientReply.Value value
                ? value.object().newest(value.nowHlcMs())
                : null;
    }
}
