package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a node's server-sent events, each with one line of data, from bytes that arrive in pieces of any size. */
final class EventReader {

    private static final int MAX_LINE_BYTES = 8 << 20;

    private ByteArrayOutputStream line = new ByteArrayOutputStream();
    private String name = "";
    private @Nullable String id;
    private @Nullable String data;

    /**
     * The events that this piece completes.
     *
     * @throws IllegalArgumentException if a line is longer than any that a node sends
     */
    List<Event> read(byte[] piece) {
        List<Event> events = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < piece.length; at++) {
            if (piece[at] == '\n') {
                line.write(piece, from, at - from);
                onLine(line.toString(UTF_8).strip(), events);
                line = new ByteArrayOutputStream();
                from = at + 1;
            }
        }
        line.write(piece, from, piece.length - from);
        if (line.size() > MAX_LINE_BYTES) {
            throw new IllegalArgumentException("an event is longer than 8 MiB");
        }
        return events;
    }

    private void onLine(String text, List<Event> events) {
        if (text.isEmpty() && data != null) {
            events.add(new Event(name, id, data));
            name = "";
            id = null;
            data = null;
        }
        String[] field = text.split(":", 2);
        String value = field.length == 2 ? field[1].strip() : "";
        switch (field[0]) {
            case "event" -> name = value;
            case "id" -> id = value;
            case "data" -> data = value;
            default -> {}
        }
    }
}
