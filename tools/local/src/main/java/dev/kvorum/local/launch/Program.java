package dev.kvorum.local.launch;

import dev.kvorum.testkit.NodeJvm;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A Java program of this checkout, node or operator, with its JVM settings. The build stores a class data sharing (CDS)
 * archive beside the jar, which shortens the JVM's start. If the archive belongs to another build or JDK, the JVM
 * notices that and starts without it.
 *
 * @param jar the jar that the build produced
 * @param settings JVM flags of this program, besides those that all programs have in common
 * @param classes the file that lists the classes for the archive, one per line; module {@code images} keeps it
 */
record Program(Path jar, List<String> settings, Path classes) {

    /**
     * JVM flags that must be the same when the CDS archive is written and when the program starts. Otherwise the JVM
     * would ignore the archive.
     */
    private static final List<String> SHAPE = NodeJvm.join(List.of("-XX:+UseSerialGC"), NodeJvm.SHAPE);

    /** The arguments with which {@code java} starts the program. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>(SHAPE);
        arguments.addAll(settings);
        arguments.addAll(List.of("-XX:SharedArchiveFile=" + archive(), "-Xlog:cds*=off", "-Xlog:aot*=off"));
        arguments.addAll(List.of("-jar", jar.toString()));
        return arguments;
    }

    /** Starts a JVM that writes the program's CDS archive. The caller must wait for it to exit. */
    Process archiveClasses() throws IOException {
        Files.deleteIfExists(archive());
        List<String> command = new ArrayList<>(List.of(Shell.JAVA, "-Xshare:dump"));
        command.addAll(SHAPE);
        command.addAll(List.of("-Xlog:disable", "-Xlog:all=error:stderr"));
        command.add("-XX:SharedClassListFile=" + classes);
        command.add("-XX:SharedArchiveFile=" + archive());
        command.addAll(List.of("-cp", jar.toString()));
        return new ProcessBuilder(command).inheritIO().start();
    }

    private Path archive() {
        return jar.resolveSibling("classes.jsa");
    }
}
