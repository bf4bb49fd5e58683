package dev.kvorum.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.ScriptTexts;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TextCacheTest {

    private final TextCache cache = new TextCache();

    @Test
    void theTextThatWasNotUsedForLongestIsForgotten() {
        int third = (int) TextCache.MAX_BYTES / 3;
        ScriptTexts texts = cache.of(1);
        String used = texts.add(new byte[third]);
        String idle = texts.add(new byte[third + 1]);
        assertThat(texts.get(used.toUpperCase(Locale.ROOT))).isNotNull();
        texts.add(new byte[third + 2]);
        assertThat(texts.get(used)).isNotNull();
        assertThat(texts.get(idle)).isNull();
    }

    @Test
    void aBucketNeitherSeesNorFlushesTheTextsOfAnother() {
        String sha = cache.of(1).add(new byte[1]);
        assertThat(cache.of(2).get(sha)).isNull();
        cache.of(2).clear();
        assertThat(cache.of(1).get(sha)).isNotNull();
    }
}
