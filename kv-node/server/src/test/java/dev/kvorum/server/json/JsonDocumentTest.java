package dev.kvorum.server.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JsonDocumentTest {

    private static final String PARSER_NAMES = "`|Feature|Source|[A-Z]{3}_[A-Z]{3}| in null";

    @Test
    void slicesAreTheBytesThatWereSent() {
        assertThat(slices(
                        "{\"key\" : \"a\\u0062\", \"value\":{\"n\" : 9007199254740993, \"l\":[1, 2]} , \"z\": 1e400}"))
                .containsEntry("key", "\"a\\u0062\"")
                .containsEntry("value", "{\"n\" : 9007199254740993, \"l\":[1, 2]}")
                .containsEntry("z", "1e400");
        assertThat(slices("{\"a\":-1,\"b\":true,\"c\":\"é\",\"d\":null,\"e\":12345678901234567890}"))
                .containsEntry("a", "-1")
                .containsEntry("b", "true")
                .containsEntry("c", "\"é\"")
                .containsEntry("d", "null")
                .containsEntry("e", "12345678901234567890");
    }

    @Test
    void whatIsNoDocumentIsRefusedWithItsPlace() {
        assertRefused("", "the body is empty");
        assertRefused("[1]", "the body is not a JSON object");
        assertRefused("{\"a\":1} x", "the body is not valid JSON at line 1, column 9");
        assertRefused("{\"a\":1}{}", "the body goes on after the end of its JSON value");
        assertRefused("{\"a\":1,\"a\":2}", "Duplicate field 'a'");
        assertRefused("{\"a\":", "the body is not valid JSON at line 1, column 6");
        assertRefused("{\"a\":" + "[".repeat(100) + "]".repeat(100) + "}", "nests lists and objects more than 64 deep");
        assertRefused("{\"a\":NaN}", "the body is not valid JSON at line 1, column 9: Non-standard token 'NaN'");
        assertRefused("{\"" + "n".repeat(60_000) + "\":1}", "exceeds the maximum allowed (50000)");
    }

    @Test
    void brokenCharactersAreRefusedInEveryEncoding() {
        byte[] utf16 = "{\"key\":\"?\"}".getBytes(StandardCharsets.UTF_16BE);
        byte[] utf32 = "{\"key\":\"?\"}".getBytes(StandardCharsets.UTF_32BE);
        utf16[16] = (byte) 0xD8;
        utf32[34] = (byte) 0xD8;
        byte[] surrogate = "{\"key\":\"\u00ed\u00a0\u00bd\"}".getBytes(StandardCharsets.ISO_8859_1);
        byte[] overlong = "{\"key\":\"\u00c1\u0081\"}".getBytes(StandardCharsets.ISO_8859_1);
        byte[] twice = new String("{\"a\":1}".getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1)
                .getBytes(StandardCharsets.UTF_16BE);
        for (byte[] json : new byte[][] {utf16, utf32, surrogate, overlong, twice}) {
            assertThatThrownBy(() -> JsonDocument.slices(json)).isInstanceOf(InvalidJson.class);
            assertThatThrownBy(() -> JsonDocument.tree(json)).isInstanceOf(InvalidJson.class);
        }
    }

    @Test
    void anAdminDocumentHoldsOnlyWholeCharacters() {
        for (String json : new String[] {"{\"name\":[\"a\\ud83d\"]}", "{\"name\":\"\\ude00\\ud83d\"}"}) {
            assertThatThrownBy(() -> JsonDocument.tree(json.getBytes(StandardCharsets.UTF_8)))
                    .hasMessageContaining("half a surrogate pair");
        }
        assertThat(JsonDocument.tree("\"\\ud83d\\ude00\"".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("😀");
    }

    @Test
    void garbageIsRefusedAndNothingElseHappens() {
        long seed = 7;
        SplittableRandom random = new SplittableRandom(seed);
        String alphabet = "{}[]\",:\\u019eE+-.truefalsnl/'N\u001e \n\u0000é";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "{\"value\":" : "");
            for (int i = random.nextInt(40); i >= 0; i--) {
                text.append(alphabet.charAt(random.nextInt(alphabet.length())));
            }
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            try {
                JsonDocument.slices(bytes);
                JsonDocument.check(bytes);
                JsonDocument.tree(bytes);
            } catch (InvalidJson refused) {
                assertThat(refused.detail())
                        .as("seed %d: %s", seed, text)
                        .isNotBlank()
                        .doesNotContainPattern(PARSER_NAMES);
            }
        }
    }

    private static void assertRefused(String json, String detail) {
        assertThatThrownBy(() -> JsonDocument.slices(json.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(InvalidJson.class)
                .hasMessageContaining(detail)
                .message()
                .doesNotContainPattern(PARSER_NAMES);
    }

    private static Map<String, String> slices(String json) {
        Map<String, String> texts = new LinkedHashMap<>();
        JsonDocument.slices(json.getBytes(StandardCharsets.UTF_8))
                .forEach((name, bytes) -> texts.put(name, new String(bytes, StandardCharsets.UTF_8)));
        return texts;
    }
}
