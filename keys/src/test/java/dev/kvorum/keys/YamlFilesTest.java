package dev.kvorum.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.keys.backup.BackupSettings;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code policy.yaml} and {@code backup.yaml} are read. In the tables, a semicolon stands for a line break. */
class YamlFilesTest {

    private static final Policy CLOSED = new Policy(List.of(0, 1), 1, Policy.Tls.REQUIRED, false);
    private static final String BLOCK = "accept:\n  - plain\n  - 1\nuse: 1\ntls: Required\nanonymous: false\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{accept: [plain, 1], use: 1, tls: Required, anonymous: false}",
                "{\"accept\":[\"plain\",1],\"use\":1,\"tls\":\"Required\",\"anonymous\":false}",
                "\uFEFFaccept: [plain, 1]\r\n\tuse:\t1\r\n  tls: 'Required'#c\r\nanonymous: false\r\n",
                "accept:[plain,1] use:1 tls:Required anonymous:false",
                "accept: ['plain, 1'], use: [1], tls: Required; anonymous: false",
                "policy: {accept: [plain, 1], use: 1, tls: Required, anonymous: false}",
                "accept: [plain, 1]\nuse: 1\ntls: Required\nanonymous: false\nx: *a\nx: @b\n---\n"
            })
    void aPolicyThatOlderReleasesAcceptKeepsItsMeaning(String file) {
        assertThat(policy(file)).isEqualTo(CLOSED);
    }

    @Test
    void anExternalAddressThatOlderReleasesFindIsNotIgnored() {
        String file = "{accept: [1], use: 1, tls: Required, anonymous: false, externalHost:::1, externalPort: 06379}";

        assertThat(policy(file).external()).isEqualTo(new Policy.External("::1", 6379));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            prefix: a#b                => a#b
            prefix: a #b               => a
            prefix: #b                 => #b
            prefix: a: b               => a: b
            prefix:a                   => a
            prefix: *a                 => *a
            prefix: &a b               => &a b
            prefix: !a b               => !a b
            prefix: @a                 => @a
            prefix: [a]                => [a]
            prefix: 007                => 007
            prefix: null               => null
            prefix: "a\\tb"            => a\\tb
            prefix: "a " b"            => a " b
            prefix: 'a''b'             => a''b
            `\uFEFF\tprefix\t:\ta\t\r` => a
            prefix: a;---;prefix: b    => b
            s3:;  prefix: a            => a
            """)
    void aBackupFileThatOlderReleasesAcceptKeepsItsMeaning(String lines, String prefix) {
        assertThat(backup("directory: /b;" + lines).store().prefix()).isEqualTo(prefix);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " >-", " |-", " # ours"})
    void anEndpointMayStandOnTheNextLine(String header) {
        String s3 = "bucket: b;workloadIdentity: true;";
        String endpoint = "endpoint:" + header + ";  https://s3.example.com";

        assertThat(backup(s3 + endpoint)).isEqualTo(backup(s3 + "endpoint: https://s3.example.com"));
        assertThat(backup("directory: /b;prefix: *a;" + endpoint)).isEqualTo(backup("directory: /b;prefix: *a"));
    }

    @Test
    void anyOtherYamlIsReadAndItsValuesStayText() {
        assertThat(policy(BLOCK)).isEqualTo(CLOSED);
        assertThat(policy("\uFEFF" + BLOCK.replace("\n", " # c\r\n"))).isEqualTo(CLOSED);
        assertThat(policy(BLOCK + "later:\n  - use: 2\n    x: [[]]\n")).isEqualTo(CLOSED);
        assertThat(policy(BLOCK + "externalHost: 1.10\nexternalPort: 010").external())
                .isEqualTo(new Policy.External("1.10", 10));

        BackupSettings flow = backup("{directory: /b, prefix: 007, keep: 2d}");
        assertThat(flow.store().prefix()).isEqualTo("007");
        assertThat(backup("directory: /b;later:;  - 1;prefix: >-;  007;\"keep\": 2d"))
                .isEqualTo(flow);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            keep: SECRET            => keep must be like 90m, 24h or 14d (line 2)
            prefix:;  - SECRET      => prefix must be one value, not a list or a mapping (line 2)
            SECRET;keep: 1d         => line 3 is not valid YAML: could not find expected ':'
            a-b: SECRET: x          => line 2 is not valid YAML: mapping values are not allowed here
            a-b: "SECRET            => line 2 is not valid YAML: found unexpected end of stream
            a-b: [SECRET            => line 2 is not valid YAML: expected ',' or ']'
            a-b: !SECRET!x y        => line 2 is not valid YAML: unexpected character
            a-b: "\\USECRET00"      => line 2 is not valid YAML: unexpected character
            a-b: SECRET\1x          => line 2 is not valid YAML: control characters
            SECRET-for: 14d         => a name has only letters and digits, like fullEvery (line 2)
            a-b: *SECRET            => line 2 has an alias
            SECRET-: 1;SECRET-: 2   => line 3 repeats the field of line 2
            a-b: 1;---;SECRET: 1    => line 3 begins a second YAML document
            a-b: 1;SECRET:x: 1      => line 3 is not like name: value
            """)
    void aMistakeIsNamedWithFileAndLineButNotQuoted(String lines, String message) {
        assertThatThrownBy(() -> backup("directory: /b;" + lines))
                .hasMessageStartingWith("backup.yaml: " + message)
                .hasMessageNotContaining("SECRET")
                .hasNoCause();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            - 1      => - 01            => a key in accept or use must be plain, or a number from 1 (line 1)
            use: 1   => use: 2          => use is 2, which accept does not list (line 4)
            Required => SECRET          => tls must be Optional or Required (line 5)
            false    => false;use: 1    => line 7 repeats the field of line 4
            """)
    void aMistakeInThePolicyIsNamed(String right, String wrong, String message) {
        assertThatThrownBy(() -> policy(BLOCK.replace(right, wrong.replace(';', '\n'))))
                .hasMessage("policy.yaml: " + message);
    }

    @Test
    void anEmojiMayStandAnywhereInAComment() {
        for (int at = 1_000; at < 1_050; at++) {
            assertThat(policy("#".repeat(at) + "😀\n" + BLOCK)).isEqualTo(CLOSED);
        }
    }

    @Test
    void sizeAndNestingAreBounded() {
        assertThatThrownBy(() -> policy(BLOCK + "#".repeat(4096))).hasMessageContaining("larger than 4096");
        assertThatThrownBy(() -> backup("{directory: /b} " + "#".repeat(65_536)))
                .hasMessageContaining("longer than 65536");
        assertThat(backup("directory: /b;later:;" + "- ".repeat(30_000))).isEqualTo(backup("directory: /b"));
    }

    @Test
    void noTextFailsWithAnotherException() {
        List<String> pieces = List.of(
                "a|: |\n| |\t|- |? |[|]|{|}|,|\"|'|\\|\\U|\\x|FFFFFFFF|&|*|!|%|%YAML |%TAG |9.9|---|...|>|#|\0|😀"
                        .split("\\|", -1));
        var random = new SplittableRandom(1);
        for (int round = 0; round < 20_000; round++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(9), 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
            assertThatThrownBy(() -> policy(text.toString()), "%s", text).isInstanceOf(InvalidKeys.class);
        }
    }

    private static Policy policy(String file) {
        return Policy.parse(file.getBytes(UTF_8));
    }

    private static BackupSettings backup(String lines) {
        return new BackupFiles(Map.of("backup.yaml", lines.replace(';', '\n').getBytes(UTF_8)))
                .backup()
                .orElseThrow();
    }
}
