package dev.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.client.wire.Address;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArgumentsTest {

    @Test
    void aUriNamesOneOrMoreNodes() {
        assertThat(Address.allOf("kvorum://a,b.c:7,[::1]:8"))
                .containsExactly(new Address("a", 6379), new Address("b.c", 7), new Address("::1", 8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:1", "kvorum://", "kvorum://a,", "kvorum://a:0", "kvorum://a:70000", "kvorum://a/b"})
    void anotherUriIsRefused(String uri) {
        assertThatIllegalArgumentException().isThrownBy(() -> Address.allOf(uri));
    }

    @Test
    void wrongOptionsAreRefusedByName() {
        assertThatThrownBy(() -> ClientOptions.defaults().withTimeout(Duration.ZERO))
                .hasMessageContaining("timeout");
        assertThatThrownBy(() -> ClientOptions.defaults().withConnections(0)).hasMessageContaining("connections");
        assertThatThrownBy(() -> WriteOptions.all().withContext("a\r\nb")).hasMessageContaining("context");
        assertThatThrownBy(() -> WriteOptions.all().withIdempotencyKey("kv1:0:1:1"))
                .hasMessageContaining("kv1:");
        assertThatThrownBy(() -> Transaction.empty().delete(Key.of("k"), WriteOptions.one()))
                .hasMessageEndingWith("no w");
    }

    @Test
    void theSummaryOfALargeStringCannotPassForItsValue() {
        JsonObject event =
                JsonObject.of("key", "k", "contentType", "application/vnd.kvorum.summary+json", "valueBase64", "e30=");
        assertThat(KeyState.of(event).value().orElseThrow().asText()).isEqualTo("{}");

        Value omitted = KeyState.of(event.put("kind", "string")).value().orElseThrow();
        assertThat(omitted.isOmitted()).isTrue();
        assertThatThrownBy(() -> Transaction.empty().put(Key.of("k"), omitted))
                .hasMessageContaining("read it with get");
    }

    @Test
    void halfASurrogatePairIsRefusedInAKeyAndReplacedInAValue() {
        for (String cut : new String[] {"a\ud83d", "\ude00a", "\ud83da", "\ude00\ud83d", "😀\ude00"}) {
            assertThatIllegalArgumentException().isThrownBy(() -> Key.of(cut));
        }
        assertThat(Value.text("a\ud83d").asText()).isEqualTo("a?");
        assertThat(Value.json("\"\ude00a\"").asText()).isEqualTo("\"?a\"");
        assertThat(Key.of("😀a😀").bytes()).hasSize(9);
    }
}
