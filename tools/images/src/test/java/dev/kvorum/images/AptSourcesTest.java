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
        String own = """
                Debian cdrom://disc/
                Debian Backports https://backports.example/
                Debian https://mirror.example/debian/
                Debian https://second.example/debian/
                Debian-Security mirror+file:/etc/apt/mirrors/security.list/
                """;
        String sources = AptSources.derive(
                AptSources.mirror(own, "Debian").orElseThrow(),
                AptSources.mirror(own, "Debian-Security").orElseThrow(),
                KEYS);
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
    void anotherDistributionUsesTheMirrorThatDebootstrapKnows(@TempDir Path directory) throws Exception {
        Path script = directory.resolve("debootstrap");
        Files.writeString(script, "#!/bin/sh\nDEF_MIRROR=\"http://usual.example/debian\"\n");

        assertThat(AptSources.mirror("", "Debian")).isEmpty();
        assertThat(AptSources.usualMirror(script)).isEqualTo("http://usual.example/debian");
        Files.writeString(script, "#!/bin/sh\n");
        assertThatThrownBy(() -> AptSources.usualMirror(script)).hasMessageContaining(AptSources.SETTING);
    }

    @Test
    void theSettingMustNameAFileOfSources(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("own.sources");
        assertThatThrownBy(() -> AptSources.in(file)).hasMessageContaining("which is not a file");
        Files.writeString(file, "deb https://mirror.example/debian trixie main\n");
        assertThatThrownBy(() -> AptSources.in(file)).hasMessageContaining(".sources files");
        String sources = AptSources.derive("https://mirror.example/debian", "https://mirror.example/security", KEYS);
        Files.writeString(file, sources);
        assertThat(AptSources.in(file)).isEqualTo(sources);
    }
}
