package dev.kvorum.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MainTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fly",
                "backup",
                "ring -o xml",
                "plan --replicas 0",
                "plan a=x",
                "plan --replicas 3 a",
                "transitions --watch --cancel",
                "keys init directory",
                "put --bucket shop",
                "put key --ttl=1h",
                "ring --server http://u:hush@127.0.0.1",
                "ring --password hush",
                "ring --token=hush"
            })
    void aMistakeExitsWithTwoAndRepeatsNoPassword(String line) {
        Run run = Run.of(line.split(" ", -1));

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("kvorum: ").doesNotContain("hush");
    }

    @Test
    void kubectlIsToldHowAWordMayGoOn() {
        assertThat(Run.of("__complete", "-n", "shop", "backup", "re").out()).isEqualTo("rehearse\n:4\n");
        assertThat(Run.of("__complete", "plan", "--rep").out()).isEqualTo("--replicas\n:4\n");
    }

    @Test
    void theReferenceNamesEveryCommandAndCommonOption() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/command.md"));

        assertThat((Run.of("__complete", "").out() + Run.of("__complete", "--").out()).lines())
                .filteredOn(word -> !word.startsWith(":"))
                .hasSizeGreaterThan(30)
                .allSatisfy(word -> assertThat(page).contains("`" + word));
    }
}
