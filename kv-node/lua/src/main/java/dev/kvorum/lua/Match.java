package dev.kvorum.lua;

import java.util.HexFormat;

/**
 * Searches a text for a pattern of Lua 5.1 (its manual, section 5.4.1) by backtracking, and charges each step. The
 * private methods take a place {@code t} in the text and a place {@code p} in the pattern, and return where the match
 * ends.
 */
final class Match {

    private static final int NONE = -1;
    private static final int OPEN = -1;
    private static final int POSITION = -2;
    private static final int MAX_CAPTURES = 32;
    private static final int MAX_DEPTH = 200;
    private static final int STEPS_PER_INSTRUCTION = 2;

    private final String text;
    private final String pattern;
    private final Meter meter;
    private final int[] starts = new int[MAX_CAPTURES];
    private final int[] ends = new int[MAX_CAPTURES];
    private int captures;
    private int depth;
    private int steps;
    private int start;
    private int end;

    Match(String text, String pattern, Meter meter) {
        this.text = text;
        this.pattern = pattern;
        this.meter = meter;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    int captures() {
        return captures;
    }

    boolean isPosition(int number) {
        return number < captures && ends[number] == POSITION;
    }

    /** A capture, counted from 0. In a pattern without any, the first is the whole match. */
    String capture(int number) {
        if (number == 0 && captures == 0) {
            return text.substring(start, end);
        } else if (number >= captures) {
            throw new LuaError("invalid capture index");
        } else if (ends[number] == OPEN) {
            throw new LuaError("unfinished capture");
        }
        return isPosition(number) ? Integer.toString(starts[number] + 1) : text.substring(starts[number], ends[number]);
    }

    boolean isAnchored() {
        return symbol(0) == '^';
    }

    boolean isPlain() {
        for (int p = 0; p < pattern.length(); p++) {
            step();
            if ("^$*+?.([%-".indexOf(symbol(p)) >= 0) {
                return false;
            }
        }
        return true;
    }

    boolean findPlain(int from) {
        for (start = from; start + pattern.length() <= text.length(); start++) {
            end = literal(start, pattern, 0, pattern.length());
            if (end != NONE) {
                return true;
            }
        }
        return false;
    }

    boolean find(int from) {
        for (start = from; start <= text.length(); start++) {
            captures = 0;
            end = rest(start, isAnchored() ? 1 : 0);
            if (end != NONE || isAnchored()) {
                return end != NONE;
            }
        }
        return false;
    }

    private void step() {
        if (++steps % STEPS_PER_INSTRUCTION == 0) {
            meter.spend(1);
        }
    }

    private int symbol(int p) {
        return p < pattern.length() ? pattern.charAt(p) : NONE;
    }

    private int rest(int t, int p) {
        step();
        if (++depth > MAX_DEPTH) {
            throw new LuaError("pattern too complex");
        }
        int found = items(t, p);
        depth--;
        return found;
    }

    private int items(int from, int first) {
        int t = from;
        for (int p = first; p < pattern.length(); t++) {
            if (isSpecial(p)) {
                return special(t, p);
            }
            int after = classEnd(p);
            int suffix = symbol(after);
            if (suffix == '-') {
                return shortest(t, p, after);
            } else if (suffix == '*' || suffix == '+' || suffix == '?') {
                return longest(t, p, after);
            } else if (!accepts(t, p, after)) {
                return NONE;
            }
            p = after;
        }
        return t;
    }

    private boolean isSpecial(int p) {
        int next = symbol(p + 1);
        return switch (symbol(p)) {
            case '(', ')' -> true;
            case '$' -> next == NONE;
            case '%' -> next == 'b' || next == 'f' || (next >= '0' && next <= '9');
            default -> false;
        };
    }

    private int special(int t, int p) {
        return switch (symbol(symbol(p) == '%' ? p + 1 : p)) {
            case '(' -> symbol(p + 1) == ')' ? open(t, p + 2, POSITION) : open(t, p + 1, OPEN);
            case ')' -> close(t, p + 1);
            case '$' -> t == text.length() ? t : NONE;
            case 'b' -> balanced(t, p + 2);
            case 'f' -> frontier(t, p + 2);
            default -> repeated(t, p + 2, symbol(p + 1) - '1');
        };
    }

    private int shortest(int from, int p, int after) {
        for (int t = from; ; t++) {
            int found = rest(t, after + 1);
            if (found != NONE || !accepts(t, p, after)) {
                return found;
            }
        }
    }

    private int longest(int t, int p, int after) {
        int most = symbol(after) == '?' ? 1 : Integer.MAX_VALUE;
        int count = 0;
        while (count < most && accepts(t + count, p, after)) {
            count++;
        }
        int found = NONE;
        for (int least = symbol(after) == '+' ? 1 : 0; found == NONE && count >= least; count--) {
            found = rest(t + count, after + 1);
        }
        return found;
    }

    private int open(int t, int p, int mark) {
        if (captures == MAX_CAPTURES) {
            throw new LuaError("too many captures");
        }
        starts[captures] = t;
        ends[captures++] = mark;
        int found = rest(t, p);
        captures -= found == NONE ? 1 : 0;
        return found;
    }

    private int close(int t, int p) {
        for (int number = captures - 1; number >= 0; number--) {
            if (ends[number] == OPEN) {
                ends[number] = t;
                int found = rest(t, p);
                ends[number] = found == NONE ? OPEN : t;
                return found;
            }
        }
        throw new LuaError("invalid pattern capture");
    }

    private int balanced(int from, int p) {
        if (symbol(p + 1) == NONE) {
            throw new LuaError("unbalanced pattern");
        }
        int open = from < text.length() && text.charAt(from) == symbol(p) ? 1 : 0;
        for (int t = from + 1; open > 0 && t < text.length(); t++) {
            step();
            open += text.charAt(t) == symbol(p + 1) ? -1 : text.charAt(t) == symbol(p) ? 1 : 0;
            if (open == 0) {
                return rest(t + 1, p + 2);
            }
        }
        return NONE;
    }

    @SuppressWarnings("OrphanedFormatString") // %f is Lua's syntax for a frontier
    private int frontier(int t, int p) {
        if (symbol(p) != '[') {
            throw new LuaError("missing '[' after '%f' in pattern");
        }
        int after = classEnd(p);
        boolean before = isInSet(t == 0 ? 0 : text.charAt(t - 1), p, after);
        return !before && isInSet(t == text.length() ? 0 : text.charAt(t), p, after) ? rest(t, after) : NONE;
    }

    private int repeated(int t, int p, int number) {
        if (number < 0 || number >= captures || ends[number] == OPEN) {
            throw new LuaError("invalid capture index");
        }
        int next = isPosition(number) ? NONE : literal(t, text, starts[number], ends[number]);
        return next == NONE ? NONE : rest(next, p);
    }

    private int literal(int from, String source, int first, int after) {
        int t = from;
        for (int at = first; at < after; at++, t++) {
            step();
            if (t == text.length() || text.charAt(t) != source.charAt(at)) {
                return NONE;
            }
        }
        return t;
    }

    /** The place in the pattern after the character class that begins at {@code p}. */
    private int classEnd(int p) {
        if (symbol(p) == '%' && symbol(p + 1) == NONE) {
            throw new LuaError("malformed pattern (ends with '%')");
        } else if (symbol(p) != '[') {
            return symbol(p) == '%' ? p + 2 : p + 1;
        }
        int at = symbol(p + 1) == '^' ? p + 2 : p + 1;
        do {
            step();
            if (symbol(at) == NONE) {
                throw new LuaError("malformed pattern (missing ']')");
            }
            at += symbol(at) == '%' ? 2 : 1;
        } while (symbol(at) != ']');
        return at + 1;
    }

    private boolean accepts(int t, int p, int after) {
        step();
        return t < text.length()
                && switch (symbol(p)) {
                    case '.' -> true;
                    case '%' -> isInClass(text.charAt(t), symbol(p + 1));
                    case '[' -> isInSet(text.charAt(t), p, after);
                    default -> text.charAt(t) == symbol(p);
                };
    }

    private boolean isInSet(int c, int p, int after) {
        boolean negated = symbol(p + 1) == '^';
        boolean found = false;
        for (int at = negated ? p + 2 : p + 1; !found && at < after - 1; at++) {
            step();
            if (symbol(at) == '%') {
                found = isInClass(c, symbol(++at));
            } else if (symbol(at + 1) == '-' && at + 2 < after - 1) {
                found = symbol(at) <= c && c <= symbol(at + 2);
                at += 2;
            } else {
                found = symbol(at) == c;
            }
        }
        return found != negated;
    }

    private static boolean isInClass(int c, int letter) {
        boolean ascii = c < 128;
        return switch (letter) {
            case 'a' -> ascii && Character.isLetter(c);
            case 'c' -> c < ' ' || c == 127;
            case 'd' -> c >= '0' && c <= '9';
            case 'l' -> c >= 'a' && c <= 'z';
            case 'p' -> c > ' ' && c < 127 && !Character.isLetterOrDigit(c);
            case 's' -> c == ' ' || (c >= '\t' && c <= '\r');
            case 'u' -> c >= 'A' && c <= 'Z';
            case 'w' -> ascii && Character.isLetterOrDigit(c);
            case 'x' -> HexFormat.isHexDigit(c);
            case 'z' -> c == 0;
            case 'A', 'C', 'D', 'L', 'P', 'S', 'U', 'W', 'X', 'Z' -> !isInClass(c, Character.toLowerCase(letter));
            default -> c == letter;
        };
    }
}
