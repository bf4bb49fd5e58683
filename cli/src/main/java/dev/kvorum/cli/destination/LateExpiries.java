package dev.kvorum.cli.destination;

import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.value.Pair;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Warns of an expiry that a bucket shortens. It does so once, because an application may give all its keys such a time
 * to mean "never". Any thread may call.
 */
public final class LateExpiries {

    private final Consumer<String> notes;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public LateExpiries(Consumer<String> notes) {
        this.notes = notes;
    }

    public void warnOf(long line, Pair pair) {
        if (!hasWarned.get() && pair.expiresTooLate() && !hasWarned.getAndSet(true)) {
            notes.accept(Texts.about(
                    line,
                    pair.location(),
                    "its expiry is shortened to " + Instant.ofEpochMilli(Pair.LATEST_MS)
                            + ", the latest that a bucket stores; further such keys are not named"));
        }
    }
}
