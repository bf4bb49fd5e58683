package dev.kvorum.tidy;

import dev.kvorum.tidy.JavaSource.Trait;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lint rules for Java files. They find missing Javadoc, tests that sleep or never run, and floating point numbers in
 * the store's core.
 */
final class JavaRules {

    private static final Pattern TEST =
            Pattern.compile("(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");

    private JavaRules() {}

    /** Finds public top-level types of main code without a class comment. */
    static List<Finding> documented(Tree tree) {
        return JavaSource.parseAll(tree)
                .filter(source -> source.file().isMain())
                .flatMap(source -> source.types().stream()
                        .filter(type -> type.is(Trait.PUBLIC) && type.is(Trait.TOP_LEVEL) && !type.is(Trait.DOCUMENTED))
                        .map(type -> source.at(
                                type.line(), type.name() + " is public: say in one to five sentences what for")))
                .toList();
    }

    /** Finds classes with tests whose names do not end as the build expects. Such tests would never run. */
    static List<Finding> found(Tree tree) {
        return tree.java()
                .filter(file -> file.isTest() && TEST.matcher(file.text()).find())
                .filter(file -> !file.name().matches(".*(Test|IT|E2E)[.]java"))
                .map(file -> new Finding(file.path(), 0, "has tests that nobody runs: end its name in Test, IT or E2E"))
                .toList();
    }

    /** Finds tests that sleep. A test should wait for the condition that it needs, or use a clock of its own. */
    static List<Finding> awake(Tree tree) {
        return uses(tree.java().filter(TreeFile::isTest), "sleep", "sleeps: wait for the condition, or step the clock");
    }

    /**
     * Finds {@code double} and {@code float} in {@code kv-node/core}. The distributed protocols there compute with
     * integers only, because rounding would make their results harder to predict. Scores in {@code core.redis}
     * and {@code core.resp} are users' data, which Redis defines as doubles.
     */
    static List<Finding> integers(Tree tree) {
        return Stream.of("double", "float")
                .flatMap(type -> uses(
                        tree.java()
                                .filter(file -> file.path().startsWith("kv-node/core/src/main/"))
                                .filter(file -> !file.path().matches(".*/core/(redis|resp)/.*")),
                        type,
                        type + " in a protocol: count in integers, per mille if need be")
                        .stream())
                .toList();
    }

    private static List<Finding> uses(Stream<TreeFile> files, String what, String message) {
        return files.map(JavaSource::of)
                .flatMap(source -> source.uses().stream()
                        .filter(use -> use.what().equals(what))
                        .map(use -> source.at(use.line(), message)))
                .toList();
    }
}
