package dev.kvorum.cli.bucket;

import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The user's side of {@code import --follow}: it shows how far behind the bucket is, and learns of the cut-over. */
final class Following {

    private static final Duration JSON_EVERY = Duration.ofSeconds(1);
    private static final Duration LOG_EVERY = Duration.ofSeconds(5);

    private final Terminal terminal;
    private final @Nullable Path signal;
    private Follow.@Nullable Phase phase;
    private long shownNs;
    private boolean hasAsked;
    private boolean hasEnter;
    private boolean hasToldOfWait;

    /** The cut-over is due when the signal file exists, or without one at Enter. */
    Following(Terminal terminal, @Nullable Path signal) {
        if (signal == null && !terminal.streams().err().isTerminal()) {
            throw new MisuseException("without a terminal, --follow needs --cut-over FILE");
        } else if (signal != null && Files.exists(signal)) {
            throw new MisuseException(
                    signal + " exists already; remove it, and create it again when the writers have stopped");
        }
        this.terminal = terminal;
        this.signal = signal;
    }

    boolean isCutOverDue() {
        hasEnter = hasEnter || (hasAsked && takeInput());
        return signal == null ? hasEnter : Files.exists(signal);
    }

    /** Whether a line was typed since the last call. */
    private boolean takeInput() {
        try {
            InputStream in = terminal.streams().in();
            return in.readNBytes(in.available()).length > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void show(Follow.Status status) {
        boolean isNew = status.phase() != phase;
        phase = status.phase();
        if (isNew && phase == Follow.Phase.FOLLOWING) {
            if (signal == null && !hasAsked) {
                // An Enter during the copy does not mean that the writers have stopped.
                takeInput();
                hasAsked = true;
            }
            terminal.note("All keys are copied, and changes follow. To cut over, stop the writers and then "
                    + (signal == null ? "press Enter." : "create " + signal + "."));
        }
        hasToldOfWait &= !isNew;
        if (phase == Follow.Phase.COPYING && !hasToldOfWait && isCutOverDue()) {
            hasToldOfWait = true;
            terminal.note("The cut-over has to wait for the pass over all keys: about "
                    + Math.max(0, status.total() - status.copied()) + " of " + status.total() + " remain, and "
                    + status.waiting() + " changed or large keys are waiting.");
        }
        boolean isDue = isNew || System.nanoTime() - shownNs >= (terminal.isJson() ? JSON_EVERY : LOG_EVERY).toNanos();
        if (!terminal.isJson() && terminal.streams().err().isTerminal()) {
            terminal.progress(status.copied(), phase == Follow.Phase.COPYING ? status.total() : 0, text(status));
        } else if (isDue) {
            shownNs = System.nanoTime();
            if (terminal.isJson()) {
                terminal.line(json(status));
            } else {
                terminal.note(text(status));
            }
        }
    }

    private static String text(Follow.Status status) {
        return word(status) + ": "
                + (status.phase() == Follow.Phase.COPYING
                        ? status.copied() + " of about " + status.total() + " keys"
                        : String.format(
                                Locale.ROOT, "%.1f s behind", status.behind().toMillis() / 1_000.0))
                + ", " + status.waiting() + " waiting"
                + (status.failing() > 0 ? ", " + status.failing() + " failing" : "");
    }

    private static String json(Follow.Status status) {
        return Json.object()
                .put("phase", word(status))
                .put("copied", status.copied())
                .put("total", status.total())
                .put("behindMs", status.behind().toMillis())
                .put("waiting", status.waiting())
                .put("failing", status.failing())
                .toString();
    }

    private static String word(Follow.Status status) {
        return status.phase().name().toLowerCase(Locale.ROOT);
    }
}
