package dev.kvorum.images;

import static dev.kvorum.images.Machine.AMD64;
import static dev.kvorum.images.Machine.ARM64;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real apt against a repository in a directory. */
class AptIT {

    /** Publishes a version of the package "libx" for both architectures, without a signature. */
    private static final String PUBLISH = """
            set -e
            umask 022
            rm -rf "$1" && mkdir -p "$1" && cd "$1"
            for arch in amd64 arm64; do
              mkdir -p $arch/DEBIAN $arch/etc $arch/usr
              printf 'Package: libx\\nVersion: %s\\nArchitecture: %s\\nMaintainer: x\\nDescription: x\\n' "$2" $arch \\
                >$arch/DEBIAN/control
              echo "$arch $2" >$arch/etc/x
              ln -s /etc/x $arch/usr/link
              dpkg-deb --root-owner-group --build $arch $arch.deb
              cat $arch/DEBIAN/control >>Packages
              printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' $arch.deb "$(wc -c <$arch.deb)" \\
                "$(sha256sum $arch.deb)" >>Packages
            done
            """;

    private final Path repository;
    private final Path cache;
    private final String unsigned;
    private final String trusted;

    AptIT(@TempDir Path directory) {
        repository = directory.resolve("repository");
        cache = directory.resolve("the cache");
        unsigned = "Types: deb\nURIs: copy:" + repository + "\nSuites: ./\n";
        trusted = unsigned + "Trusted: yes\n";
    }

    @BeforeEach
    void theFirstVersionIsPublished() {
        assumeThat(Shell.has("apt-get") && Shell.has("dpkg-deb"))
                .as("images are made on Debian or Ubuntu")
                .isTrue();
        publish("1:1.0+a");
    }

    @Test
    void eachArchitectureGetsItsOwnPackageAndLinksStayInsideIt() throws Exception {
        Apt apt = Apt.open(cache, trusted, Instant.now());
        assertThat(apt.fetch(AMD64, "libx").files().at("/usr/link")).hasContent("amd64 1:1.0+a");
        assertThat(apt.fetch(ARM64, "libx").files().at("/usr/link")).hasContent("arm64 1:1.0+a");
        assertThat(apt.fetch(ARM64, "libx").control().version()).isEqualTo("1:1.0+a");
    }

    @Test
    void anUpdateArrivesOnceTheListsAreOld() throws Exception {
        var before = Apt.open(cache, trusted, Instant.now()).offered(ARM64, List.of("libx"));
        assertThat(version(Instant.now())).isEqualTo("1:1.0+a");
        publish("1:1.10+a");
        assertThat(version(Instant.now())).isEqualTo("1:1.0+a");
        assertThat(version(later())).isEqualTo("1:1.10+a");
        assertThat(Apt.open(cache, trusted, Instant.now()).offered(ARM64, List.of("libx")))
                .isNotEqualTo(before);
    }

    @Test
    void theCacheServesWhileTheMirrorIsGone() throws Exception {
        String first = version(Instant.now());
        Directories.delete(repository);
        assertThat(version(later())).isEqualTo(first);
    }

    @Test
    void listsWithoutASignatureAreRefusedEvenAfterTrustedOnes() throws Exception {
        Apt.open(cache, trusted, Instant.now());
        assertThatThrownBy(() -> Apt.open(cache, unsigned, Instant.now()))
                .isInstanceOf(BuildFailedException.class)
                .hasMessageContaining(AptSources.SETTING);
    }

    @Test
    void aPackageThatDiffersFromTheListsIsRefused() throws Exception {
        Apt apt = Apt.open(cache, trusted, Instant.now());
        Files.write(repository.resolve("arm64.deb"), Files.readAllBytes(repository.resolve("amd64.deb")));
        assertThatThrownBy(() -> apt.fetch(ARM64, "libx"))
                .isInstanceOf(BuildFailedException.class)
                .hasMessageContaining("arm64.deb");
    }

    private String version(Instant now) throws Exception {
        return Apt.open(cache, trusted, now).fetch(ARM64, "libx").control().version();
    }

    private static Instant later() {
        return Instant.now().plus(Duration.ofHours(2));
    }

    private void publish(String version) {
        Shell.run("sh", "-c", PUBLISH, "sh", repository.toString(), version).mustSucceed();
    }
}
