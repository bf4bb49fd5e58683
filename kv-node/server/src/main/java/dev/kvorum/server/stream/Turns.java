package dev.kvorum.server.stream;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/** Lets a few streams move bytes at once, and the others in the order in which they ask. For any thread. */
final class Turns {

    /** A place in the queue. Closing it ends the turn, or gives the place up. */
    final class Turn implements AutoCloseable {
        final CompletableFuture<Void> begun = new CompletableFuture<>();

        @Override
        public void close() {
            end(this);
        }
    }

    private final ArrayDeque<Turn> waiting = new ArrayDeque<>();
    private int atOnce = 1;
    private int running;

    synchronized int running() {
        return running;
    }

    synchronized Turn ask() {
        Turn turn = new Turn();
        waiting.add(turn);
        beginNext();
        return turn;
    }

    /** Changes the number of turns at once. Those that have begun go on. */
    synchronized void resize(int nextAtOnce) {
        atOnce = nextAtOnce;
        beginNext();
    }

    private synchronized void end(Turn turn) {
        if (!waiting.remove(turn)) {
            running--;
            beginNext();
        }
    }

    private void beginNext() {
        while (running < atOnce && !waiting.isEmpty()) {
            running++;
            waiting.remove().begun.complete(null);
        }
    }
}
