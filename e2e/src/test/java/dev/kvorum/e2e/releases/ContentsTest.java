package dev.kvorum.e2e.releases;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.e2e.releases.Contents.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContentsTest {

    private static final Value LIST = new Value("list", "9", List.of("a", "b"));

    @Test
    void aMissingExtraOrChangedKeyIsNamed() {
        Map<String, Value> wanted = Map.of("key", LIST);
        Contents.assertSame("shop", Map.of("key", LIST), wanted);
        for (Map<String, Value> wrong : List.of(
                Map.<String, Value>of(),
                Map.of("key", LIST, "deleted key", LIST),
                Map.of("key", new Value("list", "9", List.of("b", "a"))),
                Map.of("key", new Value("list", Contents.NEVER, LIST.parts())))) {
            assertThatThrownBy(() -> Contents.assertSame("shop", wrong, wanted)).hasMessageContaining("key is ");
        }
    }
}
