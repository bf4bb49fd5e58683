package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A checkout of Kvorum, with the version that its images and chart carry.
 *
 * @param home the root of the checkout
 */
public record Release(Path home, String version) {

    private static final Duration BUILD_LIMIT = Duration.ofMinutes(10);

    /** Asks the launcher of the checkout for its version. */
    public static Release at(Path home) {
        String said = Shell.run(home.resolve("kvorum").toString(), "version").outOrFail();
        return new Release(home, said.strip().substring("kvorum ".length()));
    }

    /**
     * The last release of {@code releases.txt}, with its images built by the script {@code e2e/last-release}. The
     * property {@code kvorum.e2e.release} puts an earlier version in its place.
     */
    public static Release last(Path home) {
        return of(home, System.getProperty("kvorum.e2e.release", ""));
    }

    /** The same for the last release with this version, or whose commit begins so. */
    public static Release of(Path home, String version) {
        String place = Shell.of(home.resolve("e2e/last-release").toString(), version)
                .runWithin(BUILD_LIMIT)
                .outOrFail();
        Path checkout = Path.of(place.strip());
        // The launcher of the first release cannot tell its version.
        String line = listed(home).stream()
                .filter(release -> release.endsWith(" " + checkout.getFileName()))
                .findFirst()
                .orElseThrow();
        return new Release(checkout, line.substring(0, line.indexOf(' ')));
    }

    /** The lines of {@code releases.txt}, each with a version and a commit. */
    public static List<String> listed(Path home) {
        try {
            return Files.readAllLines(home.resolve("releases.txt")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Builds the images of node and operator where they are stale, and returns their archives. */
    public List<Path> images() {
        String said = Shell.of(home.resolve("kvorum").toString(), "images")
                .environment(Map.of("NO_COLOR", "1"))
                .runWithin(BUILD_LIMIT)
                .outOrFail();
        return said.lines()
                .map(String::strip)
                .filter(line -> line.endsWith(".tar"))
                .map(Path::of)
                .toList();
    }

    public Path server() {
        return home.resolve("kv-node/server/target/kvorum-server-" + version + ".jar");
    }

    /** The jar of the Java client. */
    public Path client() {
        return home.resolve("kv-client/target/kvorum-client-" + version + ".jar");
    }

    public String nodeImage() {
        return "kvorum/kv-node:" + version;
    }

    public String operatorImage() {
        return "kvorum/operator:" + version;
    }
}
