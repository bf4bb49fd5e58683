package dev.kvorum.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.ScriptTexts;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TextCacheTest {

    private final TextCache cache = new TextCache(100_000);

    private String cached(int bucket, int bytes) {
        String sha = ScriptTexts.sha(new byte[bytes]);
        cache.cache(bucket, sha, new byte[bytes]);
        return sha;
    }

    @Test
    void theLargestBucketLosesTheTextOfEvalThatWasNotUsedForLongest() {
        int third = (int) TextCache.MAX_CACHED_BYTES / 3;
        ScriptTexts texts = cache.of(1);
        String loaded = texts.add(new byte[1]);
        String other = cached(2, 1);
        String used = cached(1, third);
        String idle = cached(1, third + 1);
        assertThat(texts.get(used.toUpperCase(Locale.ROOT))).isNotNull();
        cached(1, third + 2);
        assertThat(texts.get(used)).isNotNull();
        assertThat(texts.get(idle)).isNull();
        assertThat(texts.get(loaded)).isNotNull();
        assertThat(cache.of(2).get(other)).isNotNull();
    }

    @Test
    void aBucketLoadsAtMostHalfOfWhatTheOthersLeave() {
        assertThat(cache.load(1, "a", new byte[49_000])).isTrue();
        assertThat(cache.load(1, "b", new byte[1_000])).isFalse();
        assertThat(cache.load(2, "a", new byte[25_000])).isTrue();
        assertThat(cache.load(1, "a", new byte[49_000])).isTrue();
        assertThat(cache.loadedAfter(1, "a", 1)).map(TextCache.Loaded::bucket).containsExactly(2);
        cache.of(1).clear();
        assertThat(cache.load(1, "b", new byte[37_000])).isTrue();
    }

    @Test
    void aBucketNeitherSeesNorFlushesTheTextsOfAnother() {
        String sha = cache.of(1).add(new byte[1]);
        assertThat(cache.of(2).get(sha)).isNull();
        cache.of(2).clear();
        assertThat(cache.of(1).get(sha)).isNotNull();
    }
}
