package dev.kvorum.tidy;

import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * The facts about a Java file that the lint rules need, read from its syntax tree. Names are as written in the file;
 * imports are not resolved.
 *
 * @param packageName the declared package; empty if there is no declaration
 */
record JavaSource(
        TreeFile file,
        String packageName,
        List<DeclaredType> types,
        List<DeclaredMethod> methods,
        List<Use> uses,
        List<Literal> literals) {

    /**
     * A declared class, interface, record, enum or annotation.
     *
     * @param name its simple name
     */
    record DeclaredType(String name, int line, List<Trait> traits) {

        boolean is(Trait trait) {
            return traits.contains(trait);
        }
    }

    /** Properties of a type or method that the rules look at. */
    enum Trait {
        PUBLIC,
        TOP_LEVEL,
        DOCUMENTED,
        ANNOTATED,
        OVERRIDES,
        CONSTRUCTOR,
        TAKES_BOOLEAN,
        /**
         * A method that only lists things: it is one statement, such as a switch or a returned list, or a run of calls
         * to one and the same method. It contains no nested block.
         */
        TABLE
    }

    /**
     * A method or constructor that a Java file declares.
     *
     * @param name {@code Type.method}, or {@code Type} for a constructor
     * @param lines its length in lines, from its first modifier to its end
     */
    record DeclaredMethod(String name, int line, int lines, int parameters, List<Trait> traits) {

        boolean is(Trait trait) {
            return traits.contains(trait);
        }
    }

    /**
     * A place in a Java file that uses something that a lint rule restricts.
     *
     * @param what {@code sleep}, {@code double} or {@code float}
     */
    record Use(String what, int line) {}

    /** The value of a string literal or text block, and the line at which it begins. */
    record Literal(String text, int line) {}

    /** Files that were parsed already. Every rule looks at every file, and parsing is slow. */
    private static final Map<TreeFile, JavaSource> PARSED = new ConcurrentHashMap<>();

    static JavaSource of(TreeFile file) {
        return parseAll(Tree.of(file)).findFirst().orElseThrow();
    }

    static Stream<JavaSource> parseAll(Tree tree) {
        List<TreeFile> unknown =
                tree.java().filter(file -> !PARSED.containsKey(file)).toList();
        if (!unknown.isEmpty()) {
            parse(unknown);
        }
        return tree.java().map(PARSED::get);
    }

    /** Uses one task for all files, because setting up the compiler takes longer than parsing a file. */
    private static void parse(List<TreeFile> files) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IllegalStateException("the tidy test needs a JDK, not only a runtime");
        }
        var texts = files.stream()
                .map(file -> SimpleJavaFileObject.forSource(URI.create("string:///" + file.path()), file.text()))
                .toList();
        JavacTask task = (JavacTask) compiler.getTask(null, null, ignored -> {}, null, null, texts);
        try {
            var units = task.parse().iterator();
            for (TreeFile file : files) {
                PARSED.put(file, new SourceScan(file, units.next(), DocTrees.instance(task)).read());
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    Finding at(int line, String message) {
        return new Finding(file.path(), line, message);
    }
}
