package dev.kvorum.core.turn;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The programs of a lane that wait for a later turn of the event loop. One input can make thousands ready, for example
 * by loading their key. If all ran in its step, the lane would answer no probe for seconds, and lose its tenures.
 */
public final class Deferrals {

    public static final Failed TOO_BUSY = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "this node's CPU is busy with other commands: send fewer at once, or raise requestTimeoutMs");

    private record Waiting(long untilMs, Runnable run, Consumer<Failed> refuse) {}

    private final LongSupplier ids;
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private @Nullable Scheduler scheduler;
    private boolean isGranted;

    public Deferrals(LongSupplier ids) {
        this.ids = ids;
    }

    /** Without a scheduler, nothing waits. */
    public void scheduleBy(Scheduler ofLoop) {
        scheduler = ofLoop;
    }

    /** Whether the request may run in this step. Plain reads and writes cost little, and always may. */
    public boolean admits(ClientRequest request) {
        if (scheduler == null || !Programs.isProgram(request.operation())) {
            return true;
        }
        boolean admits = isGranted || scheduler.hasTime();
        isGranted = false;
        return admits;
    }

    public boolean isOverdue() {
        return scheduler != null && scheduler.isOverdue();
    }

    /** Runs the request in a later step, or refuses it from {@code untilMs} on. */
    public void defer(ClientRequest request, long untilMs, Runnable run, Consumer<Failed> refuse) {
        long id = ids.getAsLong();
        waiting.put(id, new Waiting(untilMs, run, refuse));
        Objects.requireNonNull(scheduler).resumeLater(id, request);
    }

    /** Returns false if no request waits under this id. */
    public boolean onResumed(long nowMs, long id) {
        Waiting next = waiting.isEmpty() ? null : waiting.remove(id);
        if (next != null && next.untilMs <= nowMs) {
            next.refuse.accept(TOO_BUSY);
        } else if (next != null) {
            isGranted = true;
            next.run.run();
            isGranted = false;
        }
        return next != null;
    }

    public void onTick(long nowMs) {
        if (!waiting.isEmpty()) {
            Predicate<Waiting> isLate = each -> each.untilMs <= nowMs;
            List<Waiting> late = waiting.values().stream().filter(isLate).toList();
            waiting.values().removeIf(isLate);
            late.forEach(each -> each.refuse.accept(TOO_BUSY));
        }
    }
}
