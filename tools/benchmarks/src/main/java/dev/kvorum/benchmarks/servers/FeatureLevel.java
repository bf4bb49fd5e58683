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
            Class<?> features = build.loadClass("dev.kvorum.core.ring.Feature");
            int highest = 0;
            for (Object feature : features.getEnumConstants()) {
                highest =
                        Math.max(highest, (Integer) features.getMethod("level").invoke(feature));
            }
            return highest;
        } catch (ClassNotFoundException none) {
            return 0;
        } catch (ReflectiveOperationException unknown) {
            throw new IllegalStateException("cannot tell the feature level of " + jar, unknown);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
