package dev.kvorum.tidy;

import dev.kvorum.tidy.JavaSource.Trait;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Measures packages, files, methods and constructors, and returns those that exceed their size limit. */
final class Sizes {

    private static final int PACKAGE_FILES = 25;
    private static final int FILE_LINES = 400;
    private static final int METHOD_LINES = 50;
    private static final int CONSTRUCTOR_PARAMETERS = 5;
    private static final int LINE_LENGTH = 120;
    private static final Pattern NO_CODE = Pattern.compile("\\s*(|import .*|//.*|/\\*.*|\\*|\\*[ /].*|#.*)");

    private final SortedMap<String, Integer> above = new TreeMap<>();

    private Sizes() {}

    /**
     * All packages, files, methods and constructors that exceed a size limit, with their actual sizes. For example, a
     * method of 31 lines gives the key {@code "method-lines path#Type.method"} and the value 31.
     */
    static SortedMap<String, Integer> aboveTheMarks(Tree tree) {
        Sizes sizes = new Sizes();
        tree.files().forEach(sizes::measureFile);
        JavaSource.parseAll(tree).forEach(sizes::measureSource);
        tree.java()
                .filter(TreeFile::isMain)
                .collect(Collectors.groupingBy(TreeFile::directory))
                .forEach((directory, files) -> sizes.keep("package-files", directory, files.size(), PACKAGE_FILES));
        DeadFileRule.deadTypes(tree).forEach(dead -> sizes.keep("dead-types", dead.path(), 1, 0));
        return sizes.above;
    }

    private void measureFile(TreeFile file) {
        if (file.isJava() || file.isScript()) {
            keep("file-lines", file.path(), linesOfCode(file), FILE_LINES);
            keep("long-lines", file.path(), longLinesOf(file), 0);
        }
    }

    private void measureSource(JavaSource source) {
        int takeBooleans = 0;
        for (JavaSource.DeclaredMethod method : source.methods()) {
            String place = source.file().path() + "#" + method.name();
            keep("method-lines", place, method.lines(), METHOD_LINES);
            if (method.is(Trait.CONSTRUCTOR)) {
                keep("constructor-parameters", place, method.parameters(), CONSTRUCTOR_PARAMETERS);
            } else if (method.is(Trait.PUBLIC) && method.is(Trait.TAKES_BOOLEAN) && !method.is(Trait.OVERRIDES)) {
                takeBooleans++;
            }
        }
        keep("boolean-parameters", source.file().path(), takeBooleans, 0);
    }

    /** Empty lines, imports and comments do not count, so that nobody shortens an explanation to pass the mark. */
    private static int linesOfCode(TreeFile file) {
        return (int) file.lines().stream()
                .filter(NO_CODE.asMatchPredicate().negate())
                .count();
    }

    private static int longLinesOf(TreeFile file) {
        return (int) file.lines().stream()
                .filter(line -> line.codePointCount(0, line.length()) > LINE_LENGTH)
                .count();
    }

    private void keep(String what, String where, int size, int mark) {
        if (size > mark) {
            above.merge(what + " " + where, size, Math::max);
        }
    }
}
