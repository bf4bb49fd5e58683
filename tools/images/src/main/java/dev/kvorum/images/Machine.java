package dev.kvorum.images;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The processor architectures for which images can be built. An image is always built for the architecture of the
 * computer that builds it.
 */
enum Machine {
    AMD64("amd64", "x86_64-linux-gnu", "/lib64/ld-linux-x86-64.so.2", "(linux64|x86_64|lua5164)"),
    ARM64("aarch64", "aarch64-linux-gnu", "/lib/ld-linux-aarch64.so.1", "(aarch64|aarch_64|lua51arm64)");

    private final String javaName;
    private final String triplet;
    private final String loader;
    private final Pattern nativeLibrary;

    Machine(String javaName, String triplet, String loader, String inJars) {
        this.javaName = javaName;
        this.triplet = triplet;
        this.loader = loader;
        this.nativeLibrary = Pattern.compile(".*" + inJars + "(?!-musl).*[.]so");
    }

    static Machine present() throws BuildFailedException {
        String name = System.getProperty("os.arch");
        return Arrays.stream(values())
                .filter(machine -> machine.javaName.equals(name))
                .findFirst()
                .orElseThrow(() -> new BuildFailedException("images are made on amd64 and arm64, and this is " + name));
    }

    /** The name of the architecture in the configuration of an image. */
    String ociName() {
        return this == AMD64 ? "amd64" : "arm64";
    }

    /** The directory below {@code /lib} and {@code /usr/lib} in which Debian keeps libraries for this architecture. */
    String triplet() {
        return triplet;
    }

    /**
     * The path of the dynamic loader, which Linux runs to start a dynamically linked program. Its path is part of each
     * program.
     */
    String loader() {
        return loader;
    }

    /** Whether this entry of a jar is a native library for this architecture. Jars carry one for each platform. */
    boolean runs(String entryOfJar) {
        return nativeLibrary.matcher(entryOfJar).matches();
    }
}
