package dev.kvorum.sim.plant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A class loader with a second copy of Kvorum's classes, into which patches have planted bugs. Only JDK types and those
 * named with {@link #sharing} can pass between the copy and its caller. Not thread-safe.
 */
public final class Mutant extends ClassLoader {

    private final SortedMap<String, ByteArrayOutputStream> patched;
    private final List<String> shared = new ArrayList<>();
    private final List<Path> directories = new ArrayList<>();

    private Mutant(List<Patch> patches) {
        super(Mutant.class.getClassLoader());
        patched = Compilation.of(patches);
    }

    /**
     * Creates a copy of Kvorum's classes with the named bug patches applied.
     *
     * @throws IllegalStateException if a patch does not apply or compile
     */
    public static Mutant of(String... names) {
        return new Mutant(Stream.of(names).map(Patch::named).toList());
    }

    /**
     * Makes the patched code use the caller's class for this public type, and not load a second copy. Otherwise the
     * caller could not cast a result of this type.
     */
    public Mutant sharing(Class<?> type) {
        shared.add(type.getName());
        return this;
    }

    /** Adds a directory of classes that are not on the caller's class path. */
    public Mutant including(Path directory) {
        directories.add(directory);
        return this;
    }

    /**
     * Calls a static method of the patched code by reflection, and returns its result. The method need not be public.
     */
    public Object call(String type, String name, Object... arguments) {
        try {
            Method method = Stream.of(loadClass(type).getDeclaredMethods())
                    .filter(declared -> declared.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(name));
            method.setAccessible(true);
            return method.invoke(null, arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException(type + "." + name + " failed in the patched copy", failed);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.kvorum.") || shared.contains(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try {
            ByteArrayOutputStream changed = patched.get(name);
            byte[] bytes = changed != null ? changed.toByteArray() : original(name);
            return defineClass(name, bytes, 0, bytes.length, Mutant.class.getProtectionDomain());
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    private byte[] original(String name) throws IOException {
        String file = name.replace('.', '/') + ".class";
        for (Path directory : directories) {
            if (Files.exists(directory.resolve(file))) {
                return Files.readAllBytes(directory.resolve(file));
            }
        }
        try (InputStream in = getResourceAsStream(file)) {
            if (in == null) {
                throw new IOException(file + " is neither on the class path nor in " + directories);
            }
            return in.readAllBytes();
        }
    }
}
