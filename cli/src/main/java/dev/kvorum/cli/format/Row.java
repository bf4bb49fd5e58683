package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Converts between a pair and the texts of its fields, for both formats. */
final class Row {

    private static final Pattern OFFSET = Pattern.compile(" ?([-+]\\d\\d):?(\\d\\d)$");

    /** The empty key in Base64, as padding alone. A blank cell is nearly always a mistake, and stays one. */
    private static final String EMPTY_KEY = "=";

    private Row() {}

    static Pair read(Map<Field, String> row) {
        boolean isEmptyKey = row.getOrDefault(Field.KEY, "").isEmpty()
                && text(row, Field.KEY_BASE64, "").equals(EMPTY_KEY);
        byte[] key = isEmptyKey ? new byte[0] : bytes(row, Field.KEY, Field.KEY_BASE64);
        if (key.length == 0 && !isEmptyKey) {
            throw new FormatException("the key is empty");
        }
        byte[] value = bytes(row, Field.VALUE, Field.VALUE_BASE64);
        String word = kindAndPiece(row)[0];
        Kind kind = Kind.named(word)
                .orElseThrow(() -> new FormatException(
                        "kind " + Texts.quoted(word) + " is not string, list, set, hash, zset, stream or library"));
        List<Element> elements = kind.isCollection() ? ElementsJson.read(kind, value) : List.of(new Element(value));
        String type = text(row, Field.CONTENT_TYPE, Pair.OCTETS);
        if (type.chars().anyMatch(c -> c > 0xFF)) {
            throw new FormatException("contentType has a character that no HTTP header can carry");
        }
        String database = text(row, Field.DATABASE, "0");
        if (!database.matches("\\d{1,9}")) {
            throw new FormatException("database " + Texts.quoted(database) + " is not a number");
        }
        String expiry = text(row, Field.EXPIRES_AT, "");
        return new Pair(
                new Location(Integer.parseInt(database), key),
                Elements.of(kind, elements),
                type,
                expiry.isEmpty() ? Pair.NEVER : time(Field.EXPIRES_AT.toString(), expiry));
    }

    /** The fields of a pair. A key or value for which {@code asText} has no text goes into Base64. */
    static Map<Field, String> of(Pair pair, String piece, Function<byte[], Optional<String>> asText) {
        Map<Field, String> row = new EnumMap<>(Field.class);
        List<Element> elements = new ArrayList<>();
        pair.elements().forEach(elements::add);
        byte[] value = pair.kind().isCollection()
                ? ElementsJson.write(pair.kind(), elements).getBytes(UTF_8)
                : pair.elements().joined();
        if (pair.key().length == 0) {
            row.put(Field.KEY_BASE64, EMPTY_KEY);
        } else {
            asText.apply(pair.key())
                    .ifPresentOrElse(
                            text -> row.put(Field.KEY, text),
                            () -> row.put(Field.KEY_BASE64, Texts.base64(pair.key())));
        }
        asText.apply(value)
                .ifPresentOrElse(
                        text -> row.put(Field.VALUE, text), () -> row.put(Field.VALUE_BASE64, Texts.base64(value)));
        if (pair.kind() != Kind.STRING || !piece.isEmpty()) {
            row.put(Field.KIND, (pair.kind().word() + " " + piece).strip());
        }
        if (pair.kind() == Kind.STRING && !pair.contentType().equals(Pair.OCTETS)) {
            row.put(Field.CONTENT_TYPE, pair.contentType());
        }
        if (pair.expiresAtMs() != Pair.NEVER) {
            row.put(Field.EXPIRES_AT, Instant.ofEpochMilli(pair.expiresAtMs()).toString());
        }
        if (pair.location().database() != 0) {
            row.put(Field.DATABASE, Integer.toString(pair.location().database()));
        }
        return row;
    }

    /** Such as {@code 2 of 9}, or empty for a whole value. */
    static String piece(Map<Field, String> row) {
        String[] words = kindAndPiece(row);
        return words.length > 1 ? words[1] : "";
    }

    /** A reader that knows no pieces refuses such a kind, and so never takes a piece for the whole value. */
    private static String[] kindAndPiece(Map<Field, String> row) {
        return text(row, Field.KIND, "string").split(" (?=\\d)", 2);
    }

    private static String text(Map<Field, String> row, Field field, String otherwise) {
        String text = row.getOrDefault(field, "").replace('\u00A0', ' ').strip();
        return text.isEmpty() ? otherwise : text;
    }

    private static byte[] bytes(Map<Field, String> row, Field plain, Field encoded) {
        if (!row.containsKey(plain) && !row.containsKey(encoded)) {
            throw new FormatException(plain + " is missing");
        }
        String text = row.getOrDefault(plain, "");
        String base64 = text(row, encoded, "");
        if (!text.isEmpty() && !base64.isEmpty()) {
            throw new FormatException("both " + plain + " and " + encoded + " are given");
        }
        return base64.isEmpty() ? Texts.bytes(text) : Texts.fromBase64(base64, encoded.toString());
    }

    /** Guesses neither a time zone nor the order of day and month, since a wrong guess would delete keys. */
    static long time(String what, String text) {
        String iso =
                OFFSET.matcher(text).replaceFirst("$1:$2").replace(" UTC", "Z").replace(' ', 'T');
        try {
            return Math.max(1, OffsetDateTime.parse(iso).toInstant().toEpochMilli());
        } catch (DateTimeException | ArithmeticException _) {
            throw new FormatException(what + " " + Texts.quoted(text) + " is not a time with its zone, such as"
                    + " 2040-01-31T12:00:00Z; in a spreadsheet, format the column as text");
        }
    }
}
