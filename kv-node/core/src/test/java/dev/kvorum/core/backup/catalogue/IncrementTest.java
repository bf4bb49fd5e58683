package dev.kvorum.core.backup.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which objects a backup holds. */
class IncrementTest {

    private static final Key KEY = new Key(0, new byte[] {1});

    private final LiveHashes listed = new LiveHashes();
    private final Increment full = new Increment(new LiveHashes(), 1_000, listed);

    @Test
    void deadKeysAreLeftOutButTheirTimestampsCount() {
        assertThat(full.offer(KEY, object(Kind.TOMBSTONE, 0, new byte[0]))).isFalse();
        assertThat(full.offer(KEY, object(Kind.BYTES, 1_000, new byte[1]))).isFalse();
        assertThat(full.finish()).isEqualTo(new Contents(0, 0, 0, 77));
    }

    @Test
    void pagesAndExpiredValuesThatLinkToThemStay() {
        var page = new PageId(1, 1);

        assertThat(full.offer(KEY, object(Kind.LIST, 1, PagedTree.linking(List.of(page)))))
                .isTrue();
        assertThat(full.offer(KEY.hidden(page.name()), object(Kind.LIST, 0, new byte[] {1})))
                .isTrue();
    }

    @Test
    void aMergeNoticesAListedObjectThatNoPieceHas() {
        assertThat(full.offer(KEY, object(Kind.BYTES, 1_001, new byte[1]))).isTrue();

        assertThatThrownBy(() -> new Merge(listed).finish(new BackupRef("a", "b")))
                .hasMessageContaining("lack 1");
    }

    private static KvObject object(Kind kind, long expiresAtMs, byte[] value) {
        return KvObject.ABSENT.overwriteAll(new Sibling(new Dot(1, 1), kind, "", expiresAtMs, 77, new byte[0], value));
    }
}
