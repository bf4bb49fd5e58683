package dev.kvorum.images;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;

/** The Java runtime in both images: the JDK that runs the build, reduced to the modules that the programs use. */
final class JavaRuntime {

    /** The path of the Java runtime in an image. */
    static final String HOME = "/opt/java";

    /**
     * The modules in the runtime. The programs do not need the last two. People use them to examine a running process,
     * with flight recordings and with jcmd inside a pod.
     */
    private static final List<String> MODULES = List.of(
            "java.logging",
            "java.management",
            "java.naming",
            "java.net.http",
            "java.xml",
            "jdk.management",
            "jdk.net",
            "jdk.unsupported",
            "jdk.jfr",
            "jdk.jcmd");

    private JavaRuntime() {}

    static void into(Tree layer, Path caBundle) throws BuildFailedException, IOException, InterruptedException {
        Path home = layer.at(HOME);
        Files.createDirectories(home.getParent());
        Tool.run(
                layer.root(),
                List.of(
                        jdk().resolve("bin/jlink").toString(),
                        "--add-modules",
                        String.join(",", MODULES),
                        "--strip-debug",
                        "--no-header-files",
                        "--no-man-pages",
                        "--output",
                        home.toString()));
        writeTrustStore(caBundle, home.resolve("lib/security/cacerts"));
    }

    /**
     * Replaces the trust store that jlink has copied, which holds the private or outdated CAs of the build machine.
     * Without a password the file has no salt, and so is the same in every build.
     */
    static void writeTrustStore(Path caBundle, Path file) throws BuildFailedException, IOException {
        // If the file is a link, its target belongs to the build machine.
        Files.deleteIfExists(file);
        try (InputStream in = Files.newInputStream(caBundle);
                OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("debian-" + store.size(), ca);
            }
            store.store(out, null);
        } catch (GeneralSecurityException e) {
            throw new BuildFailedException("the certificates in " + caBundle + " cannot be used: " + e.getMessage());
        }
    }

    /** The JDK that runs this build. */
    static Path jdk() {
        return Path.of(System.getProperty("java.home"));
    }
}
