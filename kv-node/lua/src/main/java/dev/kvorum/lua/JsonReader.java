package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Reads one JSON text onto the stack, with the errors of {@code cjson}. */
final class JsonReader {

    private static final Pattern STRICT_NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)([.]\\d*+)?([eE][-+]?\\d++)?");
    private static final int END = -1;

    private final LuaStack stack;
    private final String text;
    private final int mostDepth;

    /** Whether a number may be anything that Lua reads as one, such as {@code inf} or {@code 0x10}. */
    private final boolean lenient;

    private int at;

    JsonReader(LuaStack stack, String text, int mostDepth, boolean lenient) {
        this.stack = stack;
        this.text = text;
        this.mostDepth = mostDepth;
        this.lenient = lenient;
    }

    void pushDocument() {
        pushValue(0);
        if (peek() != END) {
            throw expected("the end");
        }
    }

    private void pushValue(int depth) {
        stack.reserve();
        if (peek() == '"') {
            pushString();
        } else if (take("{")) {
            pushObject(deeper(depth));
        } else if (take("[")) {
            pushArray(deeper(depth));
        } else if (take("true")) {
            stack.pushBoolean(true);
        } else if (take("false")) {
            stack.pushBoolean(false);
        } else if (take("null")) {
            Api.PUSH_POINTER.call(stack.state, 0);
        } else {
            pushNumber();
        }
    }

    private int deeper(int depth) {
        if (depth == mostDepth) {
            throw new LuaError("Found too many nested data structures (" + (depth + 1) + ") at character " + at);
        }
        return depth + 1;
    }

    private void pushObject(int depth) {
        stack.pushTable(0);
        for (boolean first = true; !take("}"); first = false) {
            if (!first && !take(",")) {
                throw expected("comma or object end");
            } else if (peek() != '"') {
                throw expected("object key string");
            }
            pushString();
            if (!take(":")) {
                throw expected("colon");
            }
            pushValue(depth);
            stack.set(-3);
        }
    }

    private void pushArray(int depth) {
        stack.pushTable(0);
        for (int position = 1; !take("]"); position++) {
            if (position > 1 && !take(",")) {
                throw expected("comma or array end");
            }
            pushValue(depth);
            stack.setAt(-2, position);
        }
    }

    private void pushNumber() {
        int end = at;
        while (end < text.length()
                && (Character.isLetterOrDigit(text.charAt(end)) || "+-.".indexOf(text.charAt(end)) >= 0)) {
            end++;
        }
        String word = text.substring(at, end);
        stack.push(word);
        if (!stack.isNumber(-1)
                || word.startsWith(".")
                || !(lenient || STRICT_NUMBER.matcher(word).matches())) {
            throw expected("value");
        }
        stack.push(stack.number(-1));
        Api.REPLACE.call(stack.state, -2);
        at = end;
    }

    private void pushString() {
        var out = new StringBuilder();
        for (at++; at < text.length() && text.charAt(at) != '"'; ) {
            if (text.charAt(at) == '\\') {
                unescape(out);
            } else {
                out.append(text.charAt(at++));
            }
        }
        if (!take("\"")) {
            throw expected("value", "unexpected end of string");
        }
        stack.push(out);
    }

    private void unescape(StringBuilder out) {
        stack.meter.spend(1);
        int known = at + 1 < text.length() ? Json.LETTERS.indexOf(text.charAt(at + 1)) : -1;
        if (known >= 0) {
            out.append(Json.ESCAPED.charAt(known));
            at += 2;
            return;
        }
        char first = codeUnit();
        char second = Character.isHighSurrogate(first) ? codeUnit() : first;
        if (Character.isSurrogate(first) && !Character.isSurrogatePair(first, second)) {
            throw expected("value", "invalid unicode escape code");
        }
        int point = first == second ? first : Character.toCodePoint(first, second);
        out.append(new String(Character.toString(point).getBytes(UTF_8), ISO_8859_1));
    }

    private char codeUnit() {
        if (!text.startsWith("\\u", at)) {
            throw expected("value", "invalid escape code");
        }
        for (int digit = at + 2; digit < at + 6; digit++) {
            if (digit >= text.length() || !HexFormat.isHexDigit(text.charAt(digit))) {
                throw expected("value", "invalid unicode escape code");
            }
        }
        at += 6;
        return (char) HexFormat.fromHexDigits(text, at - 4, at);
    }

    private int peek() {
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c != ' ' && c != '\t' && c != '\r' && c != '\n') {
                return c;
            }
        }
        return END;
    }

    private boolean take(String token) {
        boolean found = peek() != END && text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private LuaError expected(String wanted) {
        return expected(wanted, peek() == END ? "T_END" : "invalid token");
    }

    private LuaError expected(String wanted, String found) {
        return new LuaError("Expected " + wanted + " but found " + found + " at character " + (at + 1));
    }
}
