package dev.kvorum.server.resp.order;

import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The commands of one event loop that walk over a whole bucket. They slow each other down, so only the oldest may
 * outlast the request timeout, and in a crowd only one.
 */
public final class Walks {

    private static final int MAX_LONG_WALKS = 4;

    /** One command's place among the others. */
    public final class Walk {
        private final long longFromMs = Clock.nowMs() + timeoutMs.getAsInt();
        private int maxLong = MAX_LONG_WALKS;

        public boolean mayGoOn() {
            if (oldestFirst.size() > 2 * MAX_LONG_WALKS) {
                maxLong = 1;
            }
            return Clock.nowMs() < longFromMs
                    || oldestFirst.stream().limit(maxLong).anyMatch(this::equals);
        }
    }

    private final IntSupplier timeoutMs;
    private final Set<Walk> oldestFirst = new LinkedHashSet<>();
    private final Map<Object, Future<Void>> running = new HashMap<>();

    public Walks(IntSupplier timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    public <T> Future<T> run(Function<Walk, Future<T>> command) {
        Walk walk = new Walk();
        oldestFirst.add(walk);
        return command.apply(walk).andThen(_ -> oldestFirst.remove(walk));
    }

    /**
     * Runs one command of a kind at a time. Those that arrive meanwhile share the next run, which begins after all of
     * them were sent. If that fails, perhaps only because its connection has closed, each runs by itself.
     */
    public Future<Void> runShared(Object kind, Function<Walk, Future<Void>> command) {
        Future<Void> earlier = running.get(kind);
        if (earlier == null) {
            return begin(kind, command);
        }
        return earlier.transform(_ -> {
            Future<Void> next = running.get(kind);
            return next == null ? begin(kind, command) : next.recover(_ -> run(command));
        });
    }

    private Future<Void> begin(Object kind, Function<Walk, Future<Void>> command) {
        Promise<Void> ended = Promise.promise();
        running.put(kind, ended.future());
        run(command).andThen(_ -> running.remove(kind)).onComplete(ended);
        return ended.future();
    }
}
