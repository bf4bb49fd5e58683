package dev.kvorum.sim.plant;

import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One replacement in one source file. The place is found by comparing tokens, so it does not depend on line numbers,
 * white space or comments.
 *
 * @param title names the hunk in error messages
 * @param lines each begins with {@code -} (removed), {@code +} (added) or a space (kept)
 */
record Hunk(String title, List<String> lines) {

    private static final String COMMENT = "//[^\\n]*|/\\*.*?\\*/";
    private static final String LITERAL = "\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'";
    private static final Pattern TOKEN = Pattern.compile(COMMENT + "|(" + LITERAL + "|\\w+|\\S)", Pattern.DOTALL);

    Hunk {
        if (!lines.stream().allMatch(line -> line.matches("([-+ ].*)?"))) {
            throw new IllegalArgumentException("patch " + title + ": begin each line with -, + or a space");
        }
    }

    String applyTo(String source) {
        List<MatchResult> tokens = tokens(source);
        List<String> present = texts(tokens);
        List<String> wanted = texts(tokens(without('+')));
        int first = Collections.indexOfSubList(present, wanted);
        if (first < 0 || first != Collections.lastIndexOfSubList(present, wanted)) {
            throw new IllegalStateException("patch " + title + " matches " + (first < 0 ? "nowhere" : "more than once")
                    + "; adapt it in kv-node/sim/bugs:\n" + without('+'));
        }
        return source.substring(0, tokens.get(first).start())
                + without('-')
                + source.substring(tokens.get(first + wanted.size() - 1).end());
    }

    private String without(char sign) {
        return lines.stream()
                .filter(line -> !line.isEmpty() && line.charAt(0) != sign)
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    private static List<MatchResult> tokens(String code) {
        return TOKEN.matcher(code)
                .results()
                .filter(match -> match.group(1) != null)
                .toList();
    }

    private static List<String> texts(List<MatchResult> tokens) {
        return tokens.stream().map(MatchResult::group).toList();
    }
}
