package dev.kvorum.tidy;

import java.util.List;

/**
 * One committed file.
 *
 * @param path relative to the root of the checkout, with slashes
 * @param text content of the file; empty if it is not text
 */
record TreeFile(String path, String text, Mode mode) {

    /** Whether the file is executable. */
    enum Mode {
        PLAIN,
        EXECUTABLE
    }

    static TreeFile of(String path, String text) {
        return new TreeFile(path, text, Mode.PLAIN);
    }

    /** The name of the file without its directory. */
    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The directory of the file; empty if the file is in the root of the checkout. */
    String directory() {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : path.substring(0, slash);
    }

    /**
     * The directory of the file's module, such as {@code kv-node/core}. Empty if the file is not below a directory
     * {@code src}.
     */
    String module() {
        int source = path.indexOf("/src/");
        return source < 0 ? "" : path.substring(0, source);
    }

    boolean isJava() {
        return path.endsWith(".java");
    }

    boolean isMarkdown() {
        return path.endsWith(".md");
    }

    boolean isMain() {
        return path.contains("/src/main/");
    }

    boolean isTest() {
        return path.contains("/src/test/");
    }

    boolean isScript() {
        return text.startsWith("#!");
    }

    List<String> lines() {
        return text.lines().toList();
    }
}
