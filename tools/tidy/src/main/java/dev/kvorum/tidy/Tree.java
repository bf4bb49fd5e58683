package dev.kvorum.tidy;

import dev.kvorum.tidy.TreeFile.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of the repository that the lint rules check, committed or not. Build output and IDE files are left out by a
 * fixed list of names.
 */
record Tree(List<TreeFile> files) {

    private static final Set<String> IGNORED_DIRECTORIES =
            Set.of(".git", "target", ".kvorum", ".tools", ".idea", ".vscode", ".settings");
    private static final Set<String> IGNORED_FILES = Set.of(".git", ".tools", ".classpath", ".project");

    Tree {
        files = files.stream().sorted(Comparator.comparing(TreeFile::path)).toList();
    }

    static Tree of(TreeFile... files) {
        return new Tree(List.of(files));
    }

    /** All files of the checkout in which this test runs. */
    static Tree ofThisCheckout() {
        return read(root());
    }

    static Path root() {
        return Path.of(System.getProperty("kvorum.home", "../.."))
                .toAbsolutePath()
                .normalize();
    }

    static Tree read(Path root) {
        List<TreeFile> files = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return IGNORED_DIRECTORIES.contains(nameOf(directory))
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (!isIgnored(nameOf(file))) {
                        files.add(readFile(root, file));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return new Tree(files);
    }

    Stream<TreeFile> java() {
        return files.stream().filter(TreeFile::isJava);
    }

    Stream<TreeFile> markdown() {
        return files.stream().filter(TreeFile::isMarkdown);
    }

    Optional<TreeFile> file(String path) {
        return files.stream().filter(file -> file.path().equals(path)).findFirst();
    }

    private static String nameOf(Path path) {
        Path name = path.getFileName();
        return name == null ? "" : name.toString();
    }

    private static boolean isIgnored(String name) {
        return IGNORED_FILES.contains(name) || name.endsWith(".iml") || name.startsWith("hs_err_pid");
    }

    private static TreeFile readFile(Path root, Path file) throws IOException {
        String path = root.relativize(file).toString().replace('\\', '/');
        Mode mode = Files.isExecutable(file) ? Mode.EXECUTABLE : Mode.PLAIN;
        return new TreeFile(path, textOf(file), mode);
    }

    private static String textOf(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (CharacterCodingException notText) {
            return "";
        }
    }
}
