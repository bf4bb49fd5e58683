package dev.kvorum.tidy;

import dev.kvorum.tidy.JavaSource.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds files that nothing uses: leftovers of tools, and pictures, types and resources that no other file names. Pages
 * and their links are checked by {@code tools/site}.
 */
final class DeadFileRule {

    private static final Pattern LEFTOVER =
            Pattern.compile("(?i).*([.](orig|rej|bak|swp|tmp|log|class)|~|[.]ds_store)");
    private static final Pattern WORD = Pattern.compile("\\w+");
    /** Files that no other file has to name, because a tool or framework looks for them by name. */
    private static final Set<String> CONVENTIONAL = Set.of(
            "logback.xml",
            "logback-test.xml",
            "application.properties",
            "junit-platform.properties",
            "package-info.java");

    private DeadFileRule() {}

    static List<Finding> check(Tree tree) {
        List<Finding> findings = new ArrayList<>();
        findings.addAll(where(tree, file -> LEFTOVER.matcher(file.name()).matches(), "is a leftover"));
        findings.addAll(where(tree, file -> file.text().isBlank() && !mayBeBinary(file), "is empty, or is not text"));
        findings.addAll(where(tree, file -> isPicture(file) && !isShown(tree, file), "no page shows it"));
        findings.addAll(where(tree, file -> isResource(file) && !isNamed(tree, file), "nothing names it"));
        return findings;
    }

    /**
     * Finds unused types in main code: those whose name occurs in no other file, not even a test. Known ones are
     * tolerated if {@link Ratchet#PATH} lists them, so only new ones fail the build.
     */
    static List<TreeFile> deadTypes(Tree tree) {
        SortedMap<String, Integer> filesNaming = filesByWord(tree);
        return tree.files().stream()
                .filter(DeadFileRule::isMainType)
                .filter(file -> filesNaming.getOrDefault(file.name().replace(".java", ""), 0) < 2)
                .filter(file -> !isFoundByAFramework(file))
                .toList();
    }

    private static List<Finding> where(Tree tree, Predicate<TreeFile> dead, String message) {
        return tree.files().stream()
                .filter(dead)
                .map(file -> new Finding(file.path(), 0, message + ": delete it or use it"))
                .toList();
    }

    private static boolean isPicture(TreeFile file) {
        return file.name().endsWith(".png") && file.path().startsWith("docs/");
    }

    private static boolean isShown(Tree tree, TreeFile picture) {
        Pattern link = Pattern.compile("[(/]" + Pattern.quote(picture.name()) + "\\)");
        return tree.markdown().anyMatch(page -> link.matcher(page.text()).find());
    }

    private static boolean isResource(TreeFile file) {
        return (file.path().contains("/src/main/resources/") || file.path().contains("/src/test/resources/"))
                && !file.path().contains("/META-INF/")
                && !CONVENTIONAL.contains(file.name());
    }

    /**
     * Whether this file is exempt from the rule that every file must be text. Pictures in the docs are, and so are test
     * resources, such as archives or deliberately damaged files.
     */
    private static boolean mayBeBinary(TreeFile file) {
        return isPicture(file) || (isResource(file) && file.isTest());
    }

    /**
     * Whether some file names this resource, or its directory. Tests may read all files of a directory without naming
     * each.
     */
    private static boolean isNamed(Tree tree, TreeFile resource) {
        String directory = resource.directory().substring(resource.directory().lastIndexOf('/') + 1);
        return isMentioned(tree, resource, Pattern.quote(resource.name()))
                || (!directory.equals("resources")
                        && isMentioned(tree, resource, "\\b" + Pattern.quote(directory) + "/?\""));
    }

    private static boolean isMainType(TreeFile file) {
        return file.isJava() && file.isMain() && !CONVENTIONAL.contains(file.name());
    }

    private static boolean isFoundByAFramework(TreeFile file) {
        return JavaSource.of(file).types().stream()
                .anyMatch(type -> type.is(Trait.TOP_LEVEL) && type.is(Trait.ANNOTATED));
    }

    /** For each word, the number of files that contain it. A type whose name is in one file only is not used. */
    private static SortedMap<String, Integer> filesByWord(Tree tree) {
        SortedMap<String, Integer> count = new TreeMap<>();
        for (TreeFile file : tree.files()) {
            // Skip the list of tolerated unused types, or being listed there would make a type look used.
            if (file.path().equals(Ratchet.PATH)) {
                continue;
            }
            WORD.matcher(file.text())
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .forEach(word -> count.merge(word, 1, Integer::sum));
        }
        return count;
    }

    private static boolean isMentioned(Tree tree, TreeFile file, String pattern) {
        Pattern name = Pattern.compile(pattern);
        return tree.files().stream()
                .filter(other -> !other.path().equals(file.path()))
                .anyMatch(other -> name.matcher(other.text()).find());
    }
}
