package dev.kvorum.images;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parts of Debian that a Java program needs: C and C++ library, zlib, jemalloc, the certificates of public
 * authorities, and the files by which scanners recognise the distribution.
 */
record DebianFiles(Machine machine, List<DebianPackage> packages) {

    static final String CA_BUNDLE = "/etc/ssl/certs/ca-certificates.crt";
    static final String OS_RELEASE = "/etc/os-release";
    static final String DEBIAN_VERSION = "/etc/debian_version";
    static final String LICENSES = "/usr/share/doc";

    /** What a JVM needs. The package gcc-14-base holds the license of libgcc-s1 and libstdc++6. */
    static final List<String> LIBRARIES = List.of("gcc-14-base", "libc6", "libgcc-s1", "libstdc++6", "zlib1g");

    static final String AUTHORITIES = "ca-certificates";

    static final List<String> PACKAGES = Stream.concat(
                    Stream.of("base-files", AUTHORITIES, "libjemalloc2"), LIBRARIES.stream())
            .toList();

    static DebianFiles fetch(Apt apt, Machine machine) throws BuildFailedException, IOException, InterruptedException {
        return new DebianFiles(machine, apt.fetch(machine, PACKAGES));
    }

    /** The path in an image of jemalloc, the memory allocator that the programs use. */
    static String jemalloc(Machine machine) {
        return "/lib/" + machine.triplet() + "/libjemalloc.so.2";
    }

    /** Copies the files into a layer of an image, with the packages' records and licenses. */
    void into(Tree layer) throws IOException {
        String libraries = "/lib/" + machine.triplet() + "/";
        for (DebianPackage each : packages) {
            for (Path library : each.libraries(machine)) {
                layer.copy(library, libraries + library.getFileName());
            }
            for (String file : List.of(OS_RELEASE, DEBIAN_VERSION)) {
                if (Files.exists(each.files().at(file))) {
                    layer.copy(each.files().at(file), file);
                }
            }
            each.describe(layer, DebianPackage.RECORDS, LICENSES);
        }
        layer.copy(layer.at(libraries + machine.loaderName()), machine.loader());
        layer.write(CA_BUNDLE, authorities());
    }

    /** The certificates of the public authorities, in PEM. */
    String authorities() throws IOException {
        var bundle = new StringBuilder();
        for (DebianPackage each : packages) {
            for (Path certificate : Tree.list(each.files().at("/usr/share/ca-certificates/mozilla"))) {
                bundle.append(Files.readString(certificate, StandardCharsets.US_ASCII));
            }
        }
        return bundle.toString();
    }
}
