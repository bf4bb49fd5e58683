package dev.kvorum.images;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The processor architectures for which images can be built. A computer of either kind builds both. */
enum Machine {
    AMD64("amd64", "x86_64", "/lib64/ld-linux-x86-64.so.2", "(linux64|x86_64|lua5164)"),
    ARM64("arm64", "aarch64", "/lib/ld-linux-aarch64.so.1", "(aarch64|aarch_64|lua51arm64)");

    private final String architecture;
    private final String processor;
    private final String loader;
    private final Pattern nativeLibrary;

    Machine(String architecture, String processor, String loader, String inJars) {
        this.architecture = architecture;
        this.processor = processor;
        this.loader = loader;
        this.nativeLibrary = Pattern.compile(".*" + inJars + "(?!-musl).*[.]so");
    }

    static Machine present() throws BuildFailedException {
        String name = System.getProperty("os.arch");
        return named(name)
                .orElseThrow(() -> new BuildFailedException("images are made on amd64 and arm64, and this is " + name));
    }

    /** Knows the names of Docker and those of {@code uname -m}. */
    static Optional<Machine> named(String name) {
        return Arrays.stream(values())
                .filter(machine ->
                        machine.architecture.equalsIgnoreCase(name) || machine.processor.equalsIgnoreCase(name))
                .findFirst();
    }

    /** The name in the configuration of an image, and in Debian. */
    String architecture() {
        return architecture;
    }

    /** The name in Linux and QEMU. */
    String processor() {
        return processor;
    }

    Machine other() {
        return this == AMD64 ? ARM64 : AMD64;
    }

    /** The directory below {@code /lib} and {@code /usr/lib} in which Debian keeps libraries for this architecture. */
    String triplet() {
        return processor + "-linux-gnu";
    }

    /**
     * The path of the dynamic loader, which Linux runs to start a dynamically linked program. Its path is part of each
     * program.
     */
    String loader() {
        return loader;
    }

    String loaderName() {
        return Path.of(loader).getFileName().toString();
    }

    /** Whether this entry of a jar is a native library for this architecture. Jars carry one for each platform. */
    boolean runs(String entryOfJar) {
        return nativeLibrary.matcher(entryOfJar).matches();
    }
}
