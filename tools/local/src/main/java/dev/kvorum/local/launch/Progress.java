package dev.kvorum.local.launch;

import java.io.Console;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Shows on stderr how far the start of the local cluster is: one line for each finished step. On a terminal, a last
 * line shows what the start waits for, and is overwritten. Colours are used only on a terminal, and not if NO_COLOR is
 * set.
 */
final class Progress {

    private static final String ERASE = "\r\u001b[2K";

    private final boolean onTerminal;
    private final boolean inColour;
    private final long begun = System.nanoTime();
    private final Set<String> said = new HashSet<>();
    private String waitingFor = "";

    Progress() {
        onTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        inColour = onTerminal && System.getenv("NO_COLOR") == null;
    }

    String elapsedText() {
        return "%.1f s".formatted(Duration.ofNanos(System.nanoTime() - begun).toMillis() / 1000.0);
    }

    /** Prints a line for a finished step. Further calls for the same step print nothing. */
    void done(String what) {
        if (said.add(what)) {
            clear();
            String mark = inColour ? "\u001b[32m✓\u001b[0m" : "-";
            System.err.printf("%s %s (%s)%n", mark, what, elapsedText());
        }
    }

    /**
     * Shows what {@code ./kvorum up} is waiting for. On a terminal the line is overwritten in place; elsewhere it is
     * printed only when it changes.
     */
    void waiting(String what) {
        if (onTerminal) {
            System.err.print(ERASE + "  " + what + " … " + elapsedText());
            System.err.flush();
        } else if (!what.equals(waitingFor)) {
            System.err.println("  " + what + " …");
        }
        waitingFor = what;
    }

    void clear() {
        if (onTerminal) {
            System.err.print(ERASE);
        }
    }
}
