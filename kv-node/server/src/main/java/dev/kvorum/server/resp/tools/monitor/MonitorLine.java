package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.RespConnection;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;

/** Writes a command as Redis's {@code MONITOR} does, in printable ASCII, but cuts what is long. */
final class MonitorLine {

    static final Comparator<String> BY_TIME = Comparator.comparing(line -> line.substring(0, line.indexOf(' ')));

    private static final int MAX_ARGUMENT_BYTES = 256;

    /** No further argument is begun in a line of this length. */
    private static final int FULL_CHARACTERS = 2_048;

    private MonitorLine() {}

    static String of(int database, RespConnection connection, Command command, Arguments arguments) {
        StringBuilder line = head(database, connection.client().address());
        // Any argument of these may be a password, even one in the wrong place.
        boolean isSecret = command.name().equals("auth") || command.name().equals("hello");
        for (int at = 0; at < arguments.count(); at++) {
            if (line.length() >= FULL_CHARACTERS) {
                line.append(" \"... (").append(arguments.count() - at).append(" more arguments)\"");
                break;
            }
            if (isSecret && at > 0 && !isVersion(command, arguments, at)) {
                line.append(" \"(redacted)\"");
            } else {
                quote(arguments.head(at, MAX_ARGUMENT_BYTES), arguments.length(at), line);
            }
        }
        return line.toString();
    }

    private static boolean isVersion(Command command, Arguments arguments, int at) {
        return command.name().equals("hello") && at == 1 && arguments.length(at) == 1;
    }

    /** It has the form of a command, because libraries parse each line. */
    static String dropped(long lines) {
        return head(0, "kvorum:0")
                .append(" \"(dropped)\" \"")
                .append(lines)
                .append('"')
                .toString();
    }

    private static StringBuilder head(int database, String address) {
        Instant now = Instant.now();
        String micros = Integer.toString(1_000_000 + now.getNano() / 1_000);
        return new StringBuilder(128)
                .append(now.getEpochSecond())
                .append('.')
                .append(micros, 1, micros.length())
                .append(" [")
                .append(database)
                .append(' ')
                .append(address)
                .append(']');
    }

    private static void quote(byte[] head, int length, StringBuilder line) {
        line.append(" \"");
        for (byte each : head) {
            switch (each) {
                case '\\', '"' -> line.append('\\').append((char) each);
                case '\n' -> line.append("\\n");
                case '\r' -> line.append("\\r");
                case '\t' -> line.append("\\t");
                case 7 -> line.append("\\a");
                case '\b' -> line.append("\\b");
                default -> {
                    if (each >= ' ' && each < 127) {
                        line.append((char) each);
                    } else {
                        HexFormat.of().toHexDigits(line.append("\\x"), each);
                    }
                }
            }
        }
        if (head.length < length) {
            line.append("... (").append(length - head.length).append(" more bytes)");
        }
        line.append('"');
    }
}
