package dev.kvorum.cli.format;

import java.nio.charset.Charset;
import java.util.List;

/**
 * What the user says about a file.
 *
 * @param encoding counts unless the file's first bytes show another
 * @param ignored the names of columns or fields that are left out
 */
public record FileHints(Charset encoding, List<String> ignored) {

    boolean ignores(String name) {
        return ignored.stream().anyMatch(name.strip()::equalsIgnoreCase);
    }
}
