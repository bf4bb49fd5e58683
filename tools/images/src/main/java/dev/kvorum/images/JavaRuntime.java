package dev.kvorum.images;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;

/**
 * Links a Java runtime from Debian's JDK, with only the modules that a program uses. The JDK that runs the build has no
 * part in it, so the runtime is the same on every computer, and of one version on both architectures.
 */
final class JavaRuntime {

    /** The path of the Java runtime in an image. */
    static final String HOME = "/opt/java";

    /** The package with the modules. */
    static final String JDK = "openjdk-25-jdk-headless";

    /** The package that runs jlink. */
    private static final String JRE = "openjdk-25-jre-headless";

    /**
     * The modules in the images. The programs do not need the last two. People use them to examine a running process,
     * with flight recordings and with jcmd inside a pod.
     */
    static final List<String> OF_IMAGES = List.of(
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

    /** Writes the runtime into the new directory {@code home}, and returns the package from which it is made. */
    static DebianPackage link(Apt apt, DebianFiles system, List<String> modules, Path home)
            throws BuildFailedException, IOException, InterruptedException {
        Machine present = Machine.present();
        DebianPackage jre = apt.fetch(present, JRE);
        DebianPackage jdk = apt.fetch(system.machine(), JDK);
        if (!jre.control().version().equals(jdk.control().version())) {
            throw new BuildFailedException("Debian offers Java " + jre.control().version() + " for "
                    + present.architecture() + ", but " + jdk.control().version() + " for "
                    + system.machine().architecture() + "; build again when its update has reached both");
        }
        Files.createDirectories(home.getParent());
        // jlink reads the modules of any architecture, so it needs no emulation.
        Loader.of(apt, present)
                .run(
                        "jlink",
                        homeIn(jre, present).resolve("bin/java"),
                        List.of(
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--module=jdk.jlink/jdk.tools.jlink.internal.Main",
                                "--module-path=" + homeIn(jdk, system.machine()).resolve("jmods"),
                                "--add-modules=" + String.join(",", modules),
                                "--strip-java-debug-attributes",
                                "--no-header-files",
                                "--no-man-pages",
                                "--output=" + home));
        writeTrustStore(system.authorities(), home.resolve("lib/security/cacerts"));
        return jdk;
    }

    private static Path homeIn(DebianPackage java, Machine machine) {
        return java.files().at("/usr/lib/jvm/java-25-openjdk-" + machine.architecture());
    }

    /**
     * Replaces the JDK's own trust store by one with these certificates, given in PEM. Without a password the file has
     * no salt, and so is the same in every build.
     */
    static void writeTrustStore(String authorities, Path file) throws BuildFailedException, IOException {
        Files.deleteIfExists(file);
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            var pem = new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII));
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("debian-" + store.size(), ca);
            }
            store.store(out, null);
        } catch (GeneralSecurityException e) {
            throw new BuildFailedException("Debian's certificates cannot be used: " + e.getMessage());
        }
    }
}
