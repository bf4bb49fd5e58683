package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.kvorum.cli.value.Location;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** Converts between bytes and text without ever replacing a character. */
public final class Texts {

    private static final int MAX_SHOWN = 200;

    private Texts() {}

    /** The text of these bytes, if they are UTF-8 with no control characters but tabs and line ends. */
    public static Optional<String> of(byte[] bytes) {
        for (byte one : bytes) {
            // Most binary values end here, before they are copied.
            if (one >= 0 && one < ' ' && one != '\t' && one != '\r' && one != '\n') {
                return Optional.empty();
            }
        }
        String text = new String(bytes, UTF_8);
        boolean isPlain = text.chars().noneMatch(c -> Character.isISOControl(c) && "\t\r\n".indexOf(c) < 0);
        return isPlain && Arrays.equals(text.getBytes(UTF_8), bytes) ? Optional.of(text) : Optional.empty();
    }

    static byte[] bytes(String text) {
        if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new FormatException("a character is broken, or the file has another encoding; save it as UTF-8,"
                    + " or name the encoding, as in --encoding windows-1252");
        }
        return text.getBytes(UTF_8);
    }

    static byte[] fromBase64(String text, String what) {
        try {
            return Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException _) {
            throw new FormatException(what + " is not in Base64");
        }
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String json(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** One line that cannot steer a terminal: a backslash is doubled, and what is not text becomes {@code \xNN}. */
    public static String escaped(byte[] bytes) {
        Optional<String> text = of(bytes);
        StringBuilder shown = new StringBuilder();
        text.orElseGet(() -> new String(bytes, ISO_8859_1)).chars().forEach(c -> {
            if (c < ' ' || (c > '~' && text.isEmpty())) {
                shown.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
            } else {
                shown.append(c == '\\' ? "\\\\" : Character.toString(c));
            }
        });
        return shown.toString();
    }

    /** The beginning of these bytes in quotes, for a message. */
    public static String quoted(byte[] bytes) {
        return '"'
                + escaped(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_SHOWN)))
                + (bytes.length > MAX_SHOWN ? "...\"" : "\"");
    }

    /** A message about a key, on a line of a file or else 0. */
    public static String about(long line, Location location, String cause) {
        return (line > 0 ? "line " + line + ": " : "") + "key " + quoted(location.key())
                + (location.database() > 0 ? " in database " + location.database() : "") + ": " + cause;
    }

    static String quoted(String text) {
        return quoted(text.getBytes(UTF_8));
    }
}
