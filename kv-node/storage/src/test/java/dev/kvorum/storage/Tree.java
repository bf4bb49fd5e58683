package dev.kvorum.storage;

import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Copies and checksums the files of a store. */
final class Tree {

    private Tree() {}

    /** Copies all files but the tables, which a compaction of an open store may delete at any moment. */
    static void copyWithoutTables(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(from, entry -> !entry.toString().contains(".sst"))) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry)) {
                    copyWithoutTables(entry, to.resolve(entry.getFileName()));
                } else {
                    Files.copy(entry, to.resolve(entry.getFileName()));
                }
            }
        }
    }

    /** The checksum of every file, by its path. */
    static SortedMap<String, Long> checksums(Path root) throws IOException {
        SortedMap<String, Long> checksums = new TreeMap<>();
        for (Path file : Directories.files(root)) {
            CRC32C crc = new CRC32C();
            crc.update(Files.readAllBytes(file));
            checksums.put(root.relativize(file).toString(), crc.getValue());
        }
        return checksums;
    }
}
