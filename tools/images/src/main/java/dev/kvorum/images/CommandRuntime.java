package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Java runtime in the archives of the command-line tool. Debian's JDK needs glibc 2.38, which many distributions in
 * use do not have. So the runtime carries Debian's loader and libraries, and its {@code bin/java} is a script that
 * starts the JVM with them.
 */
final class CommandRuntime {

    static final List<String> PACKAGES = Stream.concat(
                    Stream.of(DebianFiles.AUTHORITIES), DebianFiles.LIBRARIES.stream())
            .toList();

    static final String RECORDS = "/debian/packages";
    static final String LICENSES = "/debian/licenses";

    private static final String LIBRARIES = "/debian/lib";
    private static final List<String> MODULES = List.of("java.naming", "java.net.http", "java.sql", "jdk.httpserver");

    private CommandRuntime() {}

    /** Writes the runtime into a directory that is empty or does not exist. */
    static void write(Apt apt, Machine machine, Path home)
            throws BuildFailedException, IOException, InterruptedException {
        if (Files.exists(home) && !(Files.isDirectory(home) && Tree.list(home).isEmpty())) {
            throw new BuildFailedException(home + " exists; --command-runtime needs a new or empty directory");
        }
        Files.deleteIfExists(home);
        var system = new DebianFiles(machine, apt.fetch(machine, PACKAGES));
        var runtime = new Tree(home);
        JavaRuntime.link(apt, system, MODULES, home).describe(runtime, RECORDS, LICENSES);
        for (DebianPackage each : system.packages()) {
            for (Path library : each.libraries(machine)) {
                runtime.copy(library, LIBRARIES + "/" + library.getFileName());
            }
            each.describe(runtime, RECORDS, LICENSES);
        }
        Path java = runtime.at("/bin/java");
        Files.move(java, runtime.at("/bin/java.real"));
        Files.writeString(java, script(machine));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        // These would start with the system's glibc.
        for (String unused : List.of("/bin/keytool", "/bin/jwebserver")) {
            Files.deleteIfExists(runtime.at(unused));
        }
    }

    private static String script(Machine machine) {
        return """
                #!/bin/sh
                # Starts Java with the C library beside it, because that of this system may be too old. Programs that
                # Java starts use the system's. Its helper jspawnhelper would too, so Java forks without it.
                home=$(dirname -- "$(dirname -- "$(readlink -f -- "$0")")")
                # If this names another JVM's libraries, Java starts its own program again, which here is the loader.
                [ -z "${LD_LIBRARY_PATH:-}" ] || export LD_LIBRARY_PATH="$home/lib/server:$LD_LIBRARY_PATH"
                exec "$home%1$s/%2$s" --library-path "$home%1$s" \\
                  "$home/bin/java.real" -Djdk.lang.Process.launchMechanism=FORK "$@"
                """.formatted(LIBRARIES, machine.loaderName());
    }
}
