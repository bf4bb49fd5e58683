package dev.kvorum.images;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The classes that a program loads at start, which go into its CDS archive. The list is a committed resource file. It
 * is not recorded at each build, because the loaded classes vary with thread timing, and the image would not be
 * reproducible. An outdated list only slows the start, by a few milliseconds per hundred missing classes.
 */
final class ClassList {

    private ClassList() {}

    /** The classes for the program's CDS archive, sorted, in the form {@code java/lang/String}. */
    static List<String> of(Program program) {
        String name = fileName(program);
        try (InputStream list = Objects.requireNonNull(ClassList.class.getResourceAsStream(name), name)) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    static String fileName(Program program) {
        return program.programName() + ".classes";
    }

    /**
     * Asks a running JVM with {@code jcmd} which classes it has loaded, to renew the list for the CDS archive. Classes
     * generated at run time are left out.
     */
    static SortedSet<String> learn(ProcessHandle process)
            throws BuildFailedException, IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin/jcmd");
        String pid = Long.toString(process.pid());
        String answer = Tool.run(Path.of("."), List.of(jcmd.toString(), pid, "VM.classes"));
        var names = new TreeSet<String>();
        answer.lines()
                .filter(line -> line.startsWith("0x"))
                .map(line -> line.strip().replaceAll(".* ", ""))
                .filter(ClassList::isFromAFile)
                .forEach(name -> names.add(name.replace('.', '/')));
        return names;
    }

    private static boolean isFromAFile(String name) {
        return !name.startsWith("[") && !name.matches(".*(/|[$]Proxy[0-9]|GeneratedConstructorAccessor).*");
    }
}
