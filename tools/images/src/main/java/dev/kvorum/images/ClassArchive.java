package dev.kvorum.images;

import dev.kvorum.testkit.NodeJvm;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Builds a program's class data sharing (CDS) archive, which the JVM maps at start instead of parsing classes from
 * jars. The same class list, jars and JDK always give the same archive. The JDK's newer AOT cache saves too
 * little to give that up (decision 0018).
 *
 * <p>The JVM uses the archive only if the jars have the same size and modification time as when it was written. Their
 * paths below their common prefix must be the same too.
 *
 * @param loader runs programs of the image's architecture
 * @param runtime the Java runtime of the image; the JVM that reads an archive must also have written it
 * @param work a directory for the temporary list of classes
 */
record ClassArchive(Loader loader, Path runtime, Path work) {

    /**
     * Writes a CDS archive that holds the given classes. The directory {@code home} must hold the program's jars
     * exactly as the image will, because the JVM uses the archive only with the same jars.
     */
    void make(List<String> classes, ProgramFiles files, Path home, Path archive)
            throws BuildFailedException, IOException, InterruptedException {
        Path list = Files.write(work.resolve("classes.list"), lines(classes, files));
        List<String> command = new ArrayList<>(List.of("-Xshare:dump"));
        command.addAll(NodeJvm.SHAPE);
        // Otherwise the archive would depend on the size of the build machine. G1 can read it too.
        command.add("-XX:+UseSerialGC");
        // The archive records the heap's size, and its content follows the collections, so both must be fixed.
        command.addAll(List.of("-Xms1g", "-Xmx1g", "-Xmn768m"));
        // Soft references expire by the clock, so a slow run, as under emulation, would write another archive.
        command.add("-XX:SoftRefLRUPolicyMSPerMB=1000000000");
        command.addAll(List.of("-Xlog:disable", "-Xlog:all=error:stderr"));
        command.add("-XX:SharedClassListFile=" + list);
        command.add("-XX:SharedArchiveFile=" + archive);
        command.addAll(List.of("-cp", home.resolve(files.jar().getFileName()).toString()));
        loader.run("java -Xshare:dump", runtime.resolve("bin/java"), command);
    }

    private List<String> lines(List<String> classes, ProgramFiles files) throws IOException {
        List<String> lines = new ArrayList<>(classes);
        List<ZipFile> jars = new ArrayList<>();
        try (FileSystem jdk = FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", runtime.toString()))) {
            List<Path> modules = Tree.list(jdk.getPath("/modules"));
            for (Path jar : files.jars()) {
                jars.add(new ZipFile(jar.toFile()));
            }
            for (String name : classes) {
                lines.addAll(Lambdas.in(classFile(name + ".class", jars, modules)));
            }
        } finally {
            for (ZipFile jar : jars) {
                jar.close();
            }
        }
        return lines;
    }

    /**
     * The content of a class file from the program's jars or the runtime. Empty if the class no longer exists, which
     * happens when the committed list of classes to archive is outdated.
     */
    private static byte[] classFile(String entry, List<ZipFile> jars, List<Path> modules) throws IOException {
        for (ZipFile jar : jars) {
            ZipEntry found = jar.getEntry(entry);
            if (found != null) {
                try (InputStream content = jar.getInputStream(found)) {
                    return content.readAllBytes();
                }
            }
        }
        for (Path module : modules) {
            if (Files.exists(module.resolve(entry))) {
                return Files.readAllBytes(module.resolve(entry));
            }
        }
        return new byte[0];
    }
}
