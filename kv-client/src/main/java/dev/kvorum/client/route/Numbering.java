package dev.kvorum.client.route;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Makes the client's own idempotency keys, {@code kv1:<client>:<number>:<lowest unanswered>}. Nodes forget the receipts
 * below the lowest unanswered number.
 *
 * <p>Towards each key of the store, the client appears under another id. Otherwise one write that waits for a dead node
 * would keep the receipts of all other keys, and a busy counter would run out of room for them.
 */
final class Numbering {

    /** How many writes of a key may be sent, counted from the oldest unanswered one. It bounds the key's receipts. */
    static final int WINDOW = 64;

    private final long client;
    private final Map<Integer, Series> unfinished = new HashMap<>();
    private long lastNumber;

    /** The unfinished writes of one key, the oldest first. */
    private record Series(int id, Queue<Ticket> window, Queue<Ticket> waiting) {}

    Numbering(long client) {
        this.client = client;
    }

    /** Numbers a write. If the ticket is not admitted at once, {@code onAdmitted} runs when it is. */
    Ticket draw(int seriesId, Runnable onAdmitted) {
        Series series =
                unfinished.computeIfAbsent(seriesId, id -> new Series(id, new ArrayDeque<>(1), new ArrayDeque<>(0)));
        Ticket ticket = new Ticket(series, ++lastNumber, onAdmitted);
        ticket.admitted = series.waiting.isEmpty() && series.window.size() < WINDOW;
        (ticket.admitted ? series.window : series.waiting).add(ticket);
        return ticket;
    }

    private void advance(Series series) {
        while (!series.window.isEmpty() && series.window.element().released) {
            series.window.remove();
        }
        List<Ticket> admitted = new ArrayList<>();
        while (series.window.size() < WINDOW && !series.waiting.isEmpty()) {
            Ticket next = series.waiting.remove();
            next.admitted = true;
            series.window.add(next);
            admitted.add(next);
        }
        if (series.window.isEmpty()) {
            unfinished.remove(series.id);
        }
        admitted.forEach(ticket -> ticket.onAdmitted.run());
    }

    /** The number of one write, for all its attempts. */
    final class Ticket {

        private final Series series;
        private final long number;
        private final Runnable onAdmitted;
        private boolean admitted;
        private boolean released;

        private Ticket(Series series, long number, Runnable onAdmitted) {
            this.series = series;
            this.number = number;
            this.onAdmitted = onAdmitted;
        }

        boolean isAdmitted() {
            return admitted;
        }

        String id() {
            return "kv1:" + HexFormat.of().toHexDigits(client + series.id) + ':' + number + ':'
                    + series.window.element().number;
        }

        /** Call it once, when no further attempt will carry this number. */
        void release() {
            released = true;
            if (admitted) {
                advance(series);
            } else {
                series.waiting.remove(this);
            }
        }
    }
}
