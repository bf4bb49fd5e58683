package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same sources give the same image of the node, byte for byte, wherever the checkout is. */
class SameImagesE2E {

    private static final Duration BUILD_LIMIT = Duration.ofMinutes(5);

    /** A script that copies all files of the checkout that Git does not ignore. */
    private static final String COPY_SOURCES = """
            set -e
            mkdir -p "$2"
            cd "$1"
            git ls-files --cached --others --exclude-standard | while IFS= read -r file; do
              if [ -e "$file" ]; then printf '%s\\n' "$file"; fi
            done | tar -cf - -T - | tar -xf - -C "$2"
            """;

    private final Path home =
            Path.of(System.getProperty("kvorum.home")).toAbsolutePath().normalize();

    /** The second build runs from scratch, in another directory and in new processes. */
    @Test
    void theSameSourcesInAnotherPlaceGiveTheSameNodeImage(@TempDir Path elsewhere) {
        assumeThat(Shell.has("apt-get") && Shell.has("dpkg-deb") && Shell.has("git"))
                .as("images are made on Debian or Ubuntu, and git lists the sources")
                .isTrue();
        Path copy = elsewhere.resolve("some/other-checkout");
        Shell.run("sh", "-c", COPY_SOURCES, "sh", home.toString(), copy.toString())
                .mustSucceed();
        assertThat(digests(copy)).hasSize(1).isEqualTo(digests(home));
    }

    private static List<String> digests(Path checkout) {
        return Shell.of(checkout.resolve("kvorum").toString(), "images")
                .runWithin(BUILD_LIMIT)
                .outOrFail()
                .lines()
                .filter(tar -> Path.of(tar).getFileName().toString().contains("kv-node"))
                .map(tar -> Path.of(tar).getFileName() + " " + digest(tar))
                .toList();
    }

    private static String digest(String tar) {
        return Shell.run("sha256sum", tar).outOrFail().substring(0, 64);
    }
}
