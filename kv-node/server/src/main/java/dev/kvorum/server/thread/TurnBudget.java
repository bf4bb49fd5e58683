package dev.kvorum.server.thread;

import dev.kvorum.core.turn.FairQueue;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time that one turn of an event loop may spend on clients. Work that finds it spent waits in a {@link FairQueue},
 * while the loop reads its sockets and runs its timers. Used by the thread of that loop.
 *
 * <p>A turn begins with the first question for time, and ends when a timer fires. That timer is due before the budget
 * is spent, so waiting work never leaves the loop idle.
 */
public final class TurnBudget {

    public static final long TURN_MS = 25;

    private static final Logger LOG = LoggerFactory.getLogger(TurnBudget.class);
    private static final long TIMER_MS = 10;
    private static final long TURN_NS = TURN_MS * 1_000_000;

    /** How long a task that has waited may go on to further commands. */
    private static final long SLICE_NS = 2_000_000;

    private static final int MAX_EXTRA_COMMANDS = 4;

    /** The parts get equal time while all have work waiting. */
    public enum Part {
        /** Parsing requests, and the commands that need no lane. */
        CONNECTIONS,
        /** The plain reads and writes that a command on many keys or a pipeline still has to submit. */
        KEYS,
        PROGRAMS,
        /** Matching published messages, and handing them to subscribers. */
        MESSAGES
    }

    private record Task(Part part, Runnable work) {}

    private final Vertx vertx;
    private final FairQueue<Task> waiting = new FairQueue<>();
    private final FairQueue<Task> waitingShort = new FairQueue<>();
    private @Nullable Part running;
    private boolean isResting;
    private boolean isInTurn;
    private long untilNs;
    private int orderedTasks;
    private int extraCommands;

    private TurnBudget(Vertx vertx) {
        this.vertx = vertx;
    }

    /** The budget of the event loop that calls. */
    public static TurnBudget current() {
        return of(Objects.requireNonNull(Vertx.currentContext(), "not on an event loop"));
    }

    public static TurnBudget of(Context loop) {
        TurnBudget budget = loop.get(TurnBudget.class);
        if (budget == null) {
            budget = new TurnBudget(loop.owner());
            loop.put(TurnBudget.class, budget);
        }
        return budget;
    }

    public boolean hasTime() {
        begin();
        return System.nanoTime() - untilNs < 0;
    }

    /** Whether the turn, or the slice of a task that has waited, has been overrun by a further turn. */
    public boolean isOverdue() {
        return isInTurn && System.nanoTime() - untilNs > TURN_NS;
    }

    /** For work that may take long. It must not run on another part's time, whose cheap tasks would wait for it. */
    public boolean hasTimeFor(Part part) {
        return (running == null || running == part) && hasTime() && !isResting;
    }

    /** Whether a short command may run although the turn is spent. It has just waited for that turn in its socket. */
    public boolean takeExtraCommand() {
        return running == null && extraCommands++ < MAX_EXTRA_COMMANDS;
    }

    /** Runs the work in a later turn. A part's time is shared between its commands, and theirs between connections. */
    public void later(Part part, String command, Object connection, Runnable work) {
        begin();
        waiting.add(List.of(part, command, connection), new Task(part, work));
    }

    /** Like {@link #later}, for a few bytes of commands. These get the first half of a turn, before any long task. */
    public void soon(String command, Object connection, Runnable work) {
        begin();
        waitingShort.add(List.of(command, connection), new Task(Part.CONNECTIONS, work));
    }

    /** Runs the work now or in a later turn, but after all that this method was given before. */
    public void inOrder(Runnable work) {
        if (orderedTasks == 0 && hasTime()) {
            work.run();
        } else {
            orderedTasks++;
            later(Part.MESSAGES, "", this, () -> {
                orderedTasks--;
                work.run();
            });
        }
    }

    private void begin() {
        if (!isInTurn) {
            isInTurn = true;
            extraCommands = 0;
            untilNs = System.nanoTime() + TURN_NS;
            vertx.setTimer(isResting ? 1 : TIMER_MS, _ -> onTurnEnded());
        }
    }

    private void onTurnEnded() {
        isInTurn = false;
        // Two long tasks in a row could add up to a pause, so a short turn between them lets ticks and probes in.
        isResting = !isResting && System.nanoTime() - untilNs > TURN_NS;
        if (isResting) {
            begin();
        }
        while (!waitingShort.isEmpty()
                && hasTime()
                && (waiting.isEmpty() || untilNs - System.nanoTime() > TURN_NS / 2)) {
            waitingShort.runNext(this::run);
        }
        for (boolean mayRun = !isResting; mayRun && !waiting.isEmpty(); mayRun = hasTime()) {
            begin();
            waiting.runNext(this::run);
        }
    }

    private long run(Task task) {
        long turnEndsNs = untilNs;
        long startNs = System.nanoTime();
        running = task.part;
        untilNs = startNs + SLICE_NS;
        try {
            task.work.run();
        } catch (Throwable bug) {
            LOG.error("internal error in a deferred task", bug);
        }
        running = null;
        untilNs = turnEndsNs;
        return System.nanoTime() - startNs;
    }
}
