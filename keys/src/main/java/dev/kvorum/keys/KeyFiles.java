package dev.kvorum.keys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads, writes and hashes a keys directory. Files that nodes do not use are neither read, hashed nor deleted. */
public final class KeyFiles {

    private static final Pattern USED =
            Pattern.compile("policy\\.yaml|client-ca\\.crt|(tls|peer-[1-9][0-9]*)\\.(crt|key)");
    private static final int MAX_BYTES = 1 << 20;

    private KeyFiles() {}

    /** The files by name. Blocks, and throws {@link InvalidKeys} if one cannot be read. */
    public static SortedMap<String, byte[]> read(Path directory) {
        return read(directory, USED);
    }

    /** The same for the files with these names. */
    public static SortedMap<String, byte[]> read(Path directory, Pattern names) {
        try {
            // A kubelet replaces all files at once by moving this link. Following it once gives files of one version.
            Path version = directory.resolve("..data");
            var files = new TreeMap<String, byte[]>();
            for (Path file : used(Files.isDirectory(version) ? version.toRealPath() : directory, names)) {
                if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                    throw new InvalidKeys(name(file) + " is not a regular file of at most 1 MiB");
                }
                files.put(name(file), Files.readAllBytes(file));
            }
            return files;
        } catch (IOException | UncheckedIOException e) {
            throw new InvalidKeys(directory + " cannot be read: " + e);
        }
    }

    /**
     * Replaces the files one by one, readable only by their owner. The policy comes after the keys that it names, and
     * former keys are deleted last.
     */
    public static void write(Path directory, Map<String, byte[]> files) {
        try {
            Files.createDirectories(directory);
            for (String name : files.keySet().stream()
                    .sorted(Comparator.comparing(Keys.POLICY::equals))
                    .toList()) {
                Path written = Files.write(
                        Files.createTempFile(directory, ".new", ""),
                        Objects.requireNonNull(files.get(name)),
                        StandardOpenOption.SYNC);
                Files.move(written, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
            for (Path file : used(directory, USED)) {
                if (!files.containsKey(name(file))) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What a node reports once it has loaded these files: 16 hexadecimal digits. */
    public static String hash(Map<String, byte[]> files) {
        return hash(files, USED);
    }

    /** The same for the files with these names. */
    public static String hash(Map<String, byte[]> files, Pattern names) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new TreeMap<>(files).forEach((name, content) -> {
                if (names.matcher(name).matches()) {
                    digest.update((name + " " + content.length + "\n").getBytes(StandardCharsets.UTF_8));
                    digest.update(content);
                }
            });
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static List<Path> used(Path directory, Pattern names) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> names.matcher(name(file)).matches()).toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
