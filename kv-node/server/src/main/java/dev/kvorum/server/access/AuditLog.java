package dev.kvorum.server.access;

import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.thread.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes logins, refusals and admin changes as JSON lines. An event is written at once. Its repeats are counted for a
 * minute, and then written as one line. May be used from any thread.
 */
final class AuditLog {

    static final String OK = "ok";
    static final long WINDOW_MS = 60_000;

    /** Bounds memory and lines. Further different events of a minute are counted by door and outcome alone. */
    static final int MAX_EVENTS = 1_024;

    private static final int MAX_TEXT = 320;

    private final Consumer<String> out;

    // Separate tables, so that a flood of refusals cannot hide who logged in, nor a flood of logins what was changed.
    private final SequencedMap<Event, Repeats> refusals = new LinkedHashMap<>();
    private final SequencedMap<Event, Repeats> logins = new LinkedHashMap<>();
    private final SequencedMap<Event, Repeats> changes = new LinkedHashMap<>();

    /**
     * What somebody did or tried.
     *
     * @param address without the port, so that the connections of one host count as repeats
     * @param outcome {@code ok}, or the code of an error
     */
    record Event(
            @Nullable String user,
            String address,
            String door,
            String action,
            @Nullable String bucket,
            String outcome) {

        static final String LOGIN = "login";

        Event {
            action = shortened(action);
            bucket = bucket == null ? null : shortened(bucket);
        }

        private static String shortened(String text) {
            return text.substring(0, Math.min(text.length(), MAX_TEXT));
        }
    }

    private static final class Repeats {
        private final long sinceMs;
        private long count;

        Repeats(long sinceMs) {
            this.sinceMs = sinceMs;
        }
    }

    AuditLog(Consumer<String> out) {
        this.out = out;
    }

    synchronized void add(Event event, long nowMs) {
        var table = !event.outcome().equals(OK) ? refusals : event.action().equals(Event.LOGIN) ? logins : changes;
        boolean fits = table.size() < MAX_EVENTS || table.containsKey(event);
        Event kept = fits ? event : new Event("*", "*", event.door(), "*", null, event.outcome());
        Repeats repeats = table.get(kept);
        if (repeats == null) {
            table.put(kept, new Repeats(nowMs));
            write(kept, 1);
        } else {
            repeats.count++;
        }
    }

    /** Forgets the events whose minute is over, and writes how often they were repeated. */
    synchronized void sweep(long nowMs) {
        for (var table : List.of(refusals, logins, changes)) {
            while (!table.isEmpty() && nowMs - table.firstEntry().getValue().sinceMs >= WINDOW_MS) {
                var oldest = table.pollFirstEntry();
                if (oldest.getValue().count > 0) {
                    write(oldest.getKey(), oldest.getValue().count);
                }
            }
        }
    }

    private void write(Event event, long count) {
        JsonText json = new JsonText().beginObject();
        json.field("time", Instant.ofEpochMilli(Clock.wallMs()).toString()).field("logger", AccessControl.AUDIT_LOGGER);
        json.field("user", event.user()).field("address", event.address()).field("door", event.door());
        json.field("action", event.action()).field("bucket", event.bucket());
        json.field("outcome", event.outcome()).field("count", count);
        out.accept(new String(json.endObject().toBytes(), StandardCharsets.UTF_8));
    }
}
