package dev.kvorum.cli.format;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the field that someone probably meant by an unknown name: a typo, a plural or a synonym. */
final class Resemblance {

    private static final int MAX_NAME_CHARACTERS = 100;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+|(?<=\\p{Ll})(?=\\p{Lu})");

    /** Each pattern is searched in the lower-case words of a name, joined by spaces. The first that is found counts. */
    private static final List<Map.Entry<Pattern, Field>> SYNONYMS = List.of(
            synonyms(
                    Field.EXPIRES_AT,
                    "expir|\\bp?ttl|\\bexp\\b|^[ep]x ?(at)?$|time ?(out|to ?live)|life ?(time|span)|max ?age|deadline"
                            + "|valid ?(until|till|to|thr)"),
            synonyms(Field.KEY_BASE64, "key.*b(ase)? ?64|b(ase)? ?64.*key"),
            synonyms(Field.VALUE_BASE64, "\\bb ?64|base ?64|^encod(ing|ed)$"),
            synonyms(Field.CONTENT_TYPE, "\\bmime|(content|media) ?type"),
            synonyms(Field.KIND, "^(data|key|value|redis)? ?(type|kind)s?$"),
            synonyms(Field.DATABASE, "^dbs?$"),
            synonyms(Field.KEY, "^(k|key ?names?|redis ?keys?)$"),
            synonyms(Field.VALUE, "^(v|vals?|data|payload|content|body)$"));

    /** Synonyms that are common enough to be mistyped too. */
    private static final Map<String, Field> MISTYPED =
            Map.of("expiry", Field.EXPIRES_AT, "expires", Field.EXPIRES_AT, "type", Field.KIND);

    private static final Pattern PARTS = Pattern.compile("(field|member|score|bucket)s?");

    private Resemblance() {}

    static Optional<Field> of(String name) {
        String words = words(name);
        String joined = words.replace(" ", "");
        return Arrays.stream(Field.values())
                .filter(field -> isTypo(joined, field.toString().toLowerCase(Locale.ROOT)))
                .findFirst()
                .or(() -> SYNONYMS.stream()
                        .filter(synonyms -> synonyms.getKey().matcher(words).find())
                        .map(Map.Entry::getValue)
                        .findFirst())
                .or(() -> MISTYPED.entrySet().stream()
                        .filter(synonym -> isTypo(joined, synonym.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    /** Whether the name suggests a file with a line for each element of a collection, or with several buckets. */
    static boolean tellsLinesApart(String name) {
        return PARTS.matcher(words(name)).matches();
    }

    private static Map.Entry<Pattern, Field> synonyms(Field field, String pattern) {
        return Map.entry(Pattern.compile(pattern), field);
    }

    private static String words(String name) {
        String start = name.substring(0, Math.min(name.length(), MAX_NAME_CHARACTERS));
        return BETWEEN_WORDS.matcher(start).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }

    private static boolean isTypo(String name, String word) {
        return isWithin(word.length() > 6 ? 2 : 1, name, word);
    }

    /** An edit adds, removes or replaces a character, or swaps two neighbours. */
    private static boolean isWithin(int edits, String a, String b) {
        if (edits < 0 || a.isEmpty() || b.isEmpty()) {
            return a.length() + b.length() <= edits;
        } else if (a.charAt(0) == b.charAt(0)) {
            return isWithin(edits, a.substring(1), b.substring(1));
        }
        boolean isSwap = a.length() > 1 && b.length() > 1 && a.charAt(0) == b.charAt(1) && a.charAt(1) == b.charAt(0);
        return isWithin(edits - 1, a.substring(1), b)
                || isWithin(edits - 1, a, b.substring(1))
                || isWithin(edits - 1, a.substring(1), b.substring(1))
                || (isSwap && isWithin(edits - 1, a.substring(2), b.substring(2)));
    }
}
