package dev.kvorum.sim.plant;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A planted bug for mutation testing, written as a change to the sources of module {@code core}. The bug
 * {@code loop.NAME} is the file {@code bugs/loop/NAME.patch}; {@code docs/internals/testing.md} describes the format.
 */
public record Patch(String name, String text) {

    private static final String SUFFIX = ".patch";
    private static final Path SOURCES = Checkout.CORE.resolve("src/main/java/dev/kvorum/core");

    public static Patch named(String name) {
        return new Patch(name, Checkout.read(Checkout.BUGS.resolve(name.replace('.', '/') + SUFFIX)));
    }

    /** The names of the patches in one directory of {@code bugs}, sorted. */
    public static List<String> namesIn(String directory) {
        return Checkout.namesIn(Checkout.BUGS.resolve(directory)).stream()
                .filter(file -> file.endsWith(SUFFIX))
                .map(file -> directory + "." + file.replace(SUFFIX, ""))
                .toList();
    }

    /** The value of the patch file's first line of the form {@code key: value}; empty if it has none for this key. */
    public Optional<String> header(String key) {
        return text.lines()
                .filter(line -> line.startsWith(key + ":"))
                .map(line -> line.substring(key.length() + 1).strip())
                .findFirst();
    }

    /** Applies this patch to the source texts in the map. A file that is not in the map yet is first read from disk. */
    void applyTo(SortedMap<Path, String> sources) {
        for (String section : Stream.of(text.split("\n@@ ", -1)).skip(1).toList()) {
            List<String> lines = section.lines().toList();
            Path file = SOURCES.resolve(lines.getFirst().strip());
            Hunk hunk = new Hunk(name + " in " + lines.getFirst(), lines.subList(1, lines.size()));
            sources.put(file, hunk.applyTo(sources.computeIfAbsent(file, Checkout::read)));
        }
    }
}
