package dev.kvorum.benchmarks.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Reads from a server's jar which feature level its cluster will reach. A node does not tell that. */
final class FeatureLevel {

    private FeatureLevel() {}

    /** The highest level that the build knows; 0 for one without feature levels. */
    static int knownTo(Path jar) {
        try (var build = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            return build.loadClass("dev.kvorum.core.ring.Feature")
                    .getField("KNOWN_LEVEL")
                    .getInt(null);
        } catch (ReflectiveOperationException none) {
            return 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
