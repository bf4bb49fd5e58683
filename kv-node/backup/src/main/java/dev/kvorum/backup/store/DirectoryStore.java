package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.storage.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A store in a directory that all nodes share. It never creates that directory, whose volume may not be mounted. */
final class DirectoryStore implements BackupStore {

    private static final int COPY_BYTES = 64 << 10;

    private final Path root;
    private final Path prefix;

    private DirectoryStore(Path root, String prefix) {
        this.root = root;
        this.prefix = root.resolve(prefix);
    }

    static BackupStore open(String path, String prefix, Map<String, String> environment) {
        String root = path.startsWith("$") ? environment.getOrDefault(path.substring(1), "") : path;
        if (root.isEmpty()) {
            throw new BackupFailure(Code.STORE_MISSING, "the store's directory " + path + " is not set on this node");
        }
        try {
            return new DirectoryStore(Path.of(root).toAbsolutePath(), prefix);
        } catch (InvalidPathException invalid) {
            throw new BackupFailure(Code.STORE_MISCONFIGURED, String.valueOf(invalid.getMessage()));
        }
    }

    @Override
    public void put(String name, long sizeBytes, Body body) throws IOException {
        Path file = path(name);
        Path fresh = path(name + "." + UUID.randomUUID() + ".new");
        InputStream in = body.open();
        try (in) {
            create(parent(file));
            write(in, fresh);
            DurableFiles.move(fresh, file);
        } catch (IOException failure) {
            var _ = fresh.toFile().delete();
            throw failure("write", file, failure);
        }
    }

    private static void write(InputStream in, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            OutputStream out = Channels.newOutputStream(channel);
            byte[] buffer = new byte[COPY_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                out.write(buffer, 0, read);
            }
            channel.force(true);
        }
    }

    private void create(Path directory) throws IOException {
        if (!directory.equals(root) && !Files.isDirectory(directory)) {
            create(parent(directory));
            Files.createDirectories(directory);
            DurableFiles.syncDirectory(parent(directory));
        }
    }

    @Override
    public Optional<InputStream> get(String name) {
        Path file = path(name);
        try {
            return Optional.of(new Download(
                    Files.newInputStream(file), 0, Duration.ofMinutes(1), broken -> failure("read", file, broken)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException failure) {
            throw failure("read", file, failure);
        }
    }

    @Override
    public Listing list(String directory) {
        var listing = new Listing();
        Path path = path(directory);
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.toList()) {
                add(file, listing);
            }
            return listing;
        } catch (NoSuchFileException missing) {
            return listing;
        } catch (IOException | UncheckedIOException failure) {
            throw failure("list", path, failure);
        }
    }

    private static void add(Path file, Listing listing) throws IOException {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            if (found.isDirectory()) {
                listing.directories().add(String.valueOf(file.getFileName()));
            } else {
                listing.fileSizes().put(String.valueOf(file.getFileName()), found.size());
            }
        } catch (NoSuchFileException gone) {
            // Another node has just renamed or deleted it.
        }
    }

    /** As in S3, a directory goes with its last file. */
    @Override
    public void delete(String name) {
        Path file = path(name);
        try {
            if (Files.deleteIfExists(file)) {
                DurableFiles.syncDirectory(parent(file));
            }
            for (Path above = parent(file); !above.equals(prefix); above = parent(above)) {
                Files.delete(above);
            }
        } catch (DirectoryNotEmptyException | NoSuchFileException staysOrIsGone) {
            // The file is gone either way.
        } catch (IOException failure) {
            throw failure("delete", file, failure);
        }
    }

    private Path path(String name) {
        if (!Files.isDirectory(root)) {
            throw new BackupFailure(Code.STORE_MISSING, "the store's directory " + root + " does not exist");
        }
        return prefix.resolve(name);
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    static BackupFailure failure(String verb, Path file, Exception failure) {
        String why = failure.toString();
        Code code = Code.STORE_UNAVAILABLE;
        if (failure instanceof AccessDeniedException
                || why.contains("Read-only file system")
                || why.contains("not permitted")) {
            code = Code.STORE_DENIED;
            why += "; let the node's user, 10001 in the image, read and write the volume."
                    + " Kubernetes usually applies no fsGroup to a ReadWriteMany volume";
        } else if (why.contains("No space left") || why.contains("uota exceeded")) {
            code = Code.STORE_FULL;
        }
        return new BackupFailure(code, "cannot " + verb + " " + file + ": " + why);
    }

    @Override
    public void close() {}
}
