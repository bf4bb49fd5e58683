package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.cli.format.Texts;
import java.util.List;
import java.util.Optional;

/** A RESP2 reply: a string or number in {@code bytes}, an array in {@code items}, or an error. */
@SuppressWarnings("ArrayRecordComponent") // Replies are never compared.
record Reply(Type type, byte[] bytes, List<Reply> items) {

    private static final byte[] NO_BYTES = {};
    static final Reply NULL = new Reply(Type.NULL, NO_BYTES, List.of());

    enum Type {
        VALUE,
        NULL,
        ERROR
    }

    static Reply of(List<Reply> items) {
        return new Reply(Type.VALUE, NO_BYTES, items);
    }

    boolean isNull() {
        return type == Type.NULL;
    }

    String text() {
        return new String(bytes, ISO_8859_1);
    }

    long number() {
        return Long.parseLong(text());
    }

    /** Reads the reply to {@code TIME}. */
    long timeMs() {
        return item(0).number() * 1_000 + item(1).number() / 1_000;
    }

    Reply item(int index) {
        return items.get(index);
    }

    /** The item after this name, in a map. */
    Reply field(String name) {
        for (int i = 0; i < items.size(); i += 2) {
            if (item(i).text().equals(name)) {
                return item(i + 1);
            }
        }
        return NULL;
    }

    /** What follows {@code name:} in a reply to {@code INFO}; empty if nothing does. */
    String line(String name) {
        return text().lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /** The first error, at any depth. */
    Optional<String> error() {
        if (type == Type.ERROR) {
            return Optional.of(Texts.escaped(bytes));
        }
        for (Reply item : items) {
            Optional<String> error = item.error();
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }
}
