package dev.kvorum.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AptSourcesTest {

    private static final Path KEYS = Path.of("/keys.gpg");

    @Test
    void aDebianMachineLendsItsMirrorsButNotItsRelease() {
        String sources = AptSources.derive("""
                Debian cdrom://disc/
                Debian Backports https://backports.example/
                Debian https://mirror.example/debian/
                Debian https://second.example/debian/
                Debian-Security mirror+file:/etc/apt/mirrors/security.list/
                """, KEYS);
        assertThat(sources.lines().filter(line -> line.matches("(URIs|Suites|Signed-By): .*")))
                .containsExactly(
                        "URIs: https://mirror.example/debian/",
                        "Suites: trixie trixie-updates",
                        "Signed-By: /keys.gpg",
                        "URIs: mirror+file:/etc/apt/mirrors/security.list/",
                        "Suites: trixie-security",
                        "Signed-By: /keys.gpg");
    }

    @Test
    void anotherDistributionUsesDebiansPublicMirrors() {
        assertThat(AptSources.derive("", KEYS).lines().filter(line -> line.startsWith("URIs:")))
                .containsExactly("URIs: http://mirror.example/debian/", "URIs: http://mirror.example/debian-security/");
    }

    @Test
    void theSettingMustNameAFileOfSources(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("own.sources");
        assertThatThrownBy(() -> AptSources.in(file)).hasMessageContaining("which is not a file");
        Files.writeString(file, "deb https://mirror.example/debian trixie main\n");
        assertThatThrownBy(() -> AptSources.in(file)).hasMessageContaining(".sources files");
        Files.writeString(file, AptSources.derive("", KEYS));
        assertThat(AptSources.in(file)).isEqualTo(AptSources.derive("", KEYS));
    }
}
