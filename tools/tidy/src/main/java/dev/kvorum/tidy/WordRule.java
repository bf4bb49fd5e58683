package dev.kvorum.tidy;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the project's private words in what users read: README, docs, and the strings of the programs. Users search
 * for the standard terms. Words that also have an ordinary meaning, such as pass, claim and right, are not checked.
 */
final class WordRule {

    /** A word that is part of a flag, path, file name, label or quoted field is a name that programs rely on. */
    private record Word(Pattern pattern, String instead) {

        Word(String words, String instead) {
            this(
                    Pattern.compile("(?i)(?<![\\w/.=$-])(?:" + words.replace(" ", "\\s") + ")(?![\\w/=-]|[.]\\w)"),
                    instead);
        }
    }

    private static final List<Word> WORDS = List.of(
            new Word("doors?", "port, API or listener"),
            new Word("anew", "again"),
            new Word("mend(?:s|ed|ing)?", "fix"),
            new Word("for good(?=\\s*(?:[^\\w\\s]|\\z)| (?:and|or|if|when|once|after|unless|by)\\b)", "permanently"),
            new Word("found(?:s|ed|ing)", "bootstrap"),
            new Word("processor time", "CPU time"),
            new Word("(?:stands?|standing|stood) still", "stall"),
            new Word("(?<!on )the way back", "downgrade"),
            new Word("closed clusters?", "cluster with TLS and authentication"));

    private static final Pattern NO_PROSE =
            Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\\n]*`|]\\([^)\\s]*\\)|<[^<>\\n]*>|\"\\w+\"");
    private static final Pattern PAGE = Pattern.compile("README[.]md|docs/(?!internals/|decisions/).*[.]md");
    private static final List<String> FOR_CONTRIBUTORS = List.of("kv-node/sim", "tools/tidy", "tools/testkit");

    private WordRule() {}

    static List<Finding> check(Tree tree) {
        Stream<Finding> inPages = tree.files().stream()
                .filter(file -> PAGE.matcher(file.path()).matches())
                .flatMap(page -> find(page, page.text(), 1));
        // A string without a blank is a key or a name, and not a sentence.
        Stream<Finding> inStrings = tree.java()
                .filter(file -> file.isMain() && !FOR_CONTRIBUTORS.contains(file.module()))
                .flatMap(file -> JavaSource.of(file).literals().stream()
                        .filter(literal -> literal.text().contains(" "))
                        .flatMap(literal -> find(file, literal.text(), literal.line())));
        return Stream.concat(inPages, inStrings).toList();
    }

    private static Stream<Finding> find(TreeFile file, String text, int firstLine) {
        String prose = NO_PROSE.matcher(text).replaceAll(code -> code.group().replaceAll(".+", " code "));
        return WORDS.stream()
                .flatMap(word -> word.pattern()
                        .matcher(prose)
                        .results()
                        .map(hit -> new Finding(
                                file.path(),
                                firstLine + linesBefore(hit, prose),
                                "users do not know \"" + hit.group() + "\"; write " + word.instead())));
    }

    private static int linesBefore(MatchResult hit, String text) {
        return (int) text.chars().limit(hit.start()).filter(c -> c == '\n').count();
    }
}
