package dev.kvorum.sim.plant;

import dev.kvorum.core.step.Machine;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Compiles patched source files in memory, against the unchanged classes of module {@code core}. */
final class Compilation extends ForwardingJavaFileManager<JavaFileManager> {

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final List<String> OPTIONS = List.of(
            "-proc:none",
            "-classpath",
            Checkout.locationOf(Machine.class) + File.pathSeparator + Checkout.locationOf(Nullable.class));

    /** Several tests plant the same bug, on several threads. */
    private static final Map<List<Patch>, SortedMap<String, ByteArrayOutputStream>> COMPILED =
            Collections.synchronizedMap(new HashMap<>());

    private final SortedMap<String, ByteArrayOutputStream> classes = new TreeMap<>();

    private Compilation() {
        super(COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8));
    }

    /**
     * Applies the patches, which plant known bugs for the simulator to find, and compiles the patched sources in
     * memory. Returns the class files by the names of their classes.
     */
    static SortedMap<String, ByteArrayOutputStream> of(List<Patch> patches) {
        return COMPILED.computeIfAbsent(patches, Compilation::compile);
    }

    private static SortedMap<String, ByteArrayOutputStream> compile(List<Patch> patches) {
        SortedMap<Path, String> sources = new TreeMap<>();
        patches.forEach(patch -> patch.applyTo(sources));
        List<JavaFileObject> files = sources.entrySet().stream()
                .map(source -> SimpleJavaFileObject.forSource(source.getKey().toUri(), source.getValue()))
                .toList();
        StringWriter errors = new StringWriter();
        try (Compilation output = new Compilation()) {
            if (!patches.isEmpty()
                    && !COMPILER.getTask(errors, output, null, OPTIONS, null, files)
                            .call()) {
                List<String> names = patches.stream().map(Patch::name).toList();
                throw new IllegalStateException(names + " does not compile; adapt it in kv-node/sim/bugs:\n" + errors);
            }
            return output.classes;
        } catch (IOException unclosed) {
            throw new UncheckedIOException(unclosed);
        }
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(URI.create("memory:/" + name), kind) {
            @Override
            public OutputStream openOutputStream() {
                return classes.computeIfAbsent(name, first -> new ByteArrayOutputStream());
            }
        };
    }
}
