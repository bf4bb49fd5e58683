package dev.kvorum.tidy;

import dev.kvorum.tidy.JavaSource.Trait;
import java.util.List;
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
     * All files, methods and constructors that exceed a size limit, with their actual sizes. For example, a method of
     * 51 lines gives the key {@code "method-lines path#Type.method"} and the value 51.
     */
    static SortedMap<String, Integer> aboveTheMarks(Tree tree) {
        Sizes sizes = new Sizes();
        tree.files().forEach(sizes::measureFile);
        JavaSource.parseAll(tree).forEach(sizes::measureSource);
        DeadFileRule.deadTypes(tree).forEach(dead -> sizes.keep("dead-types", dead.path(), 1, 0));
        return sizes.above;
    }

    /** The packages of main code with more than 25 files. This is advice, and fails no build. */
    static List<Finding> crowdedPackages(Tree tree) {
        return tree
                .java()
                .filter(TreeFile::isMain)
                .collect(Collectors.groupingBy(TreeFile::directory, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(files -> files.getValue() > PACKAGE_FILES)
                .map(files -> new Finding(
                        files.getKey(), 0, "has " + files.getValue() + " files; split it if it has two jobs"))
                .toList();
    }

    /** The files with more than 400 lines of code. This is advice too: a file may be as long as its one job. */
    static List<Finding> longFiles(Tree tree) {
        return tree.java()
                .filter(file -> linesOfCode(file) > FILE_LINES)
                .map(file -> new Finding(
                        file.path(), 1, "has " + linesOfCode(file) + " lines of code; split it if it has two jobs"))
                .toList();
    }

    private void measureFile(TreeFile file) {
        if (file.isJava() || file.isScript()) {
            keep("long-lines", file.path(), longLinesOf(file), 0);
        }
    }

    private void measureSource(JavaSource source) {
        int takeBooleans = 0;
        for (JavaSource.DeclaredMethod method : source.methods()) {
            String place = source.file().path() + "#" + method.name();
            if (!method.is(Trait.TABLE)) {
                keep("method-lines", place, method.lines(), METHOD_LINES);
            }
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
