package dev.kvorum.images;

import static dev.kvorum.images.Machine.AMD64;
import static dev.kvorum.images.Machine.ARM64;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTest {

    @Test
    void theDefaultIsThisMachine() {
        assertThat(Request.parse(List.of(), ARM64)).isEqualTo(new Request.Build(List.of(ARM64)));
    }

    @Test
    void allBeginsWithThisMachine() {
        assertThat(parse("--arch all")).isEqualTo(new Request.Build(List.of(AMD64, ARM64)));
        assertThat(Request.parse(List.of("--arch", "all"), ARM64)).isEqualTo(new Request.Build(List.of(ARM64, AMD64)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--arch arm64", "--arch=arm64", "--arch aarch64", "--arch linux/arm64", "--arch ARM64,arm64"})
    void anArchitectureHasSeveralSpellings(String line) {
        assertThat(parse(line)).isEqualTo(new Request.Build(List.of(ARM64)));
    }

    @Test
    void theRuntimeGoesIntoADirectoryOfAnyName() {
        assertThat(parse("--command-runtime=/a=b --arch arm64"))
                .isEqualTo(new Request.LinkRuntime(ARM64, Path.of("/a=b")));
        assertThat(parse("--command-runtime here"))
                .isEqualTo(new Request.LinkRuntime(AMD64, Path.of("here").toAbsolutePath()));
    }

    @Test
    void theOtherRequestsStandAlone() {
        assertThat(parse("--learn")).isEqualTo(new Request.Learn());
        assertThat(parse("--emulator")).isEqualTo(new Request.Emulator());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --arch                         | --arch needs a value
            --arch --learn                 | --arch needs a value
            --command-runtime=             | --command-runtime needs a value
            --arch s390x                   | unknown architecture 's390x'; use amd64, arm64 or all
            arm64                          | unknown argument 'arm64'
            --arch arm64 --learn           | --learn takes no other arguments
            --arch all --command-runtime x | --command-runtime links one architecture at a time
            """)
    void aMistakeIsNamed(String line, String message) {
        assertThatThrownBy(() -> parse(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    private static Request parse(String line) {
        return Request.parse(List.of(line.split(" ", -1)), AMD64);
    }
}
