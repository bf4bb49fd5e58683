package dev.kvorum.server.data;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lets the scans of one event loop take turns in a cluster with large values. Nobody charges their pages, each can end
 * with megabytes, and most go to another node, whose link would drop what it has no room for.
 */
final class ScanTurns {

    static final int REST_MS = 20;
    private static final int MAX_RUNNING = 2;
    private static final int LARGE_PAGE_BYTES = 2 << 20;

    /** A link to a stalled node stays busy for many seconds. */
    private static final int MAX_RESTS = 10;

    private final BooleanSupplier areLinksBusy;
    private final Consumer<Runnable> afterRest;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /** @param afterRest runs a task after {@link #REST_MS} */
    ScanTurns(BooleanSupplier areLinksBusy, Consumer<Runnable> afterRest) {
        this.areLinksBusy = areLinksBusy;
        this.afterRest = afterRest;
    }

    /** Starts the scan now or later. It must call {@link #onEnded}. */
    void add(Runnable scan) {
        if (running < MAX_RUNNING) {
            running++;
            scan.run();
        } else {
            waiting.add(scan);
        }
    }

    /** After a large page, the next scan waits until the links have carried it. */
    void onEnded(long pageBytes) {
        if (pageBytes < LARGE_PAGE_BYTES) {
            passTurn();
        } else {
            rest(MAX_RESTS);
        }
    }

    private void rest(int restsLeft) {
        afterRest.accept(() -> {
            if (restsLeft > 1 && areLinksBusy.getAsBoolean()) {
                rest(restsLeft - 1);
            } else {
                passTurn();
            }
        });
    }

    private void passTurn() {
        running--;
        if (!waiting.isEmpty()) {
            add(waiting.remove());
        }
    }
}
