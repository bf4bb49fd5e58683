package dev.kvorum.cli.format;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/**
 * Cuts a JSON array into the texts of its elements, and holds only one of them at a time. It also cuts objects that
 * span several lines and have no array around them, as jq prints them. It only counts brackets and quotes;
 * {@link JsonLines} parses each element.
 */
final class JsonArray {

    private static final int END = -1;
    private static final int MAX_LOOKAHEAD = 8_192;

    private final Reader rest;
    private final SavedText text;
    private final char[] buffer = new char[8_192];
    private int position;
    private int limit;
    private int previous;
    private long line;
    private long elements;
    private boolean isOpen;

    /** An element, with the line on which it begins and its number in the file, both counted from 1. */
    record Element(long line, long number, String json) {

        /** An array is often one line, so the line alone would not lead to the element. */
        String place() {
            return "line " + line + ", element " + number;
        }
    }

    JsonArray(Reader rest, SavedText text, long line) {
        this.rest = rest;
        this.text = text;
        this.line = line;
    }

    /** Looks ahead without consuming anything. A title such as {@code [Export]} is not taken for an array. */
    static boolean comesNext(BufferedReader lines) throws IOException {
        lines.mark(MAX_LOOKAHEAD);
        try {
            int first = END;
            for (int i = 0; i < MAX_LOOKAHEAD; i++) {
                int c = lines.read();
                if (first != END && (c == '\n' || c == '\r' || c == END)) {
                    return true;
                } else if (first == END && (c == '[' || c == '{')) {
                    first = c;
                } else if (!isBlank(c)) {
                    return first == '[' && (c == '{' || c == ']');
                }
            }
            return false;
        } finally {
            lines.reset();
        }
    }

    /**
     * The next element, or none at the end of the file. Commas between elements are optional, and another array may
     * follow, as in files that were joined.
     *
     * @throws FormatException if it is not certain where the next element begins or ends
     */
    Optional<Element> next() throws IOException {
        long first = line;
        try {
            text.beginRecord();
            int c = peek();
            for (; isBlank(c) || c == ',' || c == (isOpen ? ']' : '['); c = peek()) {
                isOpen = c == '[' || (isOpen && c != ']');
                advance();
            }
            first = line;
            if (c == END && !isOpen) {
                return Optional.empty();
            } else if (c == END) {
                throw new FormatException("the array has no closing bracket; the file may be cut off");
            } else if (c == '}' || (c != '{' && !isOpen)) {
                throw new FormatException("neither an object nor an array begins here; check the brackets before it");
            }
            return Optional.of(new Element(first, elements + 1, element()));
        } catch (FormatException e) {
            throw new FormatException(new Element(first, elements + 1, "").place() + ": " + e.getMessage());
        } finally {
            elements++;
        }
    }

    private String element() throws IOException {
        StringBuilder json = new StringBuilder();
        int depth = 0;
        do {
            char c = take(json);
            switch (c) {
                case '"' -> restOfString(json);
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                default -> {}
            }
        } while (depth > 0 || (json.charAt(0) != '{' && ",]}".indexOf(peek()) < 0));
        return json.toString();
    }

    private void restOfString(StringBuilder json) throws IOException {
        for (char c = take(json); c != '"'; c = take(json)) {
            if (c == '\\') {
                take(json);
            } else if (c == '\n' || c == '\r') {
                throw new FormatException("a string does not end on its line; a quote is missing or not escaped");
            }
        }
    }

    private char take(StringBuilder json) throws IOException {
        if (peek() == END) {
            throw new FormatException("it does not end; the file is cut off, or a bracket or a quote is missing");
        }
        char c = advance();
        json.append(c);
        return c;
    }

    private int peek() throws IOException {
        if (position == limit) {
            position = 0;
            limit = Math.max(0, rest.read(buffer));
        }
        return position < limit ? buffer[position] : END;
    }

    private char advance() {
        char c = buffer[position++];
        if (c == '\r' || (c == '\n' && previous != '\r')) {
            line++;
        }
        previous = c;
        return c;
    }

    private static boolean isBlank(int c) {
        return c != END && (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\uFEFF' || c == 0x1A);
    }
}
