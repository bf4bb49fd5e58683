package dev.kvorum.sim.plant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("patched")
class PatchTest {

    private static final Hunk HUNK = new Hunk("example", List.of("  if (a", "- && b", "  )"));

    static Stream<String> all() {
        return Checkout.namesIn(Checkout.BUGS).stream()
                .filter(name -> Files.isDirectory(Checkout.BUGS.resolve(name)))
                .flatMap(directory -> Patch.namesIn(directory).stream());
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyPatchAppliesAndCompiles(String name) {
        assertThat(Compilation.of(List.of(Patch.named(name)))).isNotEmpty();
    }

    @Test
    void whiteSpaceAndCommentsDoNotMatter() {
        assertThat(HUNK.applyTo("x(\"//\"); if(a // it's so\n && /* and */ b) y();"))
                .isEqualToIgnoringWhitespace("x(\"//\"); if (a) y();");
    }

    @Test
    void aHunkMustMatchExactlyOnce() {
        assertThatThrownBy(() -> HUNK.applyTo("if (a && bc) // if (a && b)")).hasMessageContaining("nowhere");
        assertThatThrownBy(() -> HUNK.applyTo("if (a && b) if (a && b)")).hasMessageContaining("more than once");
    }

    @Test
    void aLineWithoutASignIsRefused() {
        assertThatThrownBy(() -> new Hunk("example", List.of("x();"))).hasMessageContaining("begin each line");
    }

    @Test
    void aPatchThatDoesNotCompileIsNamed() {
        Patch patch = new Patch("typo", "A typo.\n@@ step/Machine.java\n- interface Machine\n+ face Machine\n");
        assertThatThrownBy(() -> Compilation.of(List.of(patch))).hasMessageContaining("[typo] does not compile");
    }
}
