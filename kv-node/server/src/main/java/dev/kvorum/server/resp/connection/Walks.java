package dev.kvorum.server.resp.connection;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The commands of one event loop that walk over a whole bucket. They slow each other down, so only the oldest may
 * outlast the request timeout, and in a crowd only one.
 */
public final class Walks {

    private static final int MAX_LONG_WALKS = 4;

    /** One command's place among the others. */
    public final class Walk {
        private final long longFromMs = loop.nowMs() + loop.config().requestTimeoutMs();
        private int maxLong = MAX_LONG_WALKS;

        public boolean mayGoOn() {
            if (oldestFirst.size() > 2 * MAX_LONG_WALKS) {
                maxLong = 1;
            }
            return loop.nowMs() < longFromMs
                    || oldestFirst.stream().limit(maxLong).anyMatch(this::equals);
        }
    }

    private final RespLoop loop;
    private final Set<Walk> oldestFirst = new LinkedHashSet<>();
    private final Map<Object, Future<?>> lastOfKind = new HashMap<>();

    Walks(RespLoop loop) {
        this.loop = loop;
    }

    public <T> Future<T> run(Function<Walk, Future<T>> command) {
        Walk walk = new Walk();
        oldestFirst.add(walk);
        return command.apply(walk).andThen(_ -> oldestFirst.remove(walk));
    }

    /** Begins when the last command of an equal kind has ended, or when the request timeout has passed. */
    public <T> Future<T> runInTurn(Object kind, Function<Walk, Future<T>> command) {
        Promise<Void> turn = Promise.promise();
        Future<T> ended = run(walk -> turn.future().compose(_ -> command.apply(walk)));
        Future<?> earlier = lastOfKind.put(kind, ended);
        if (earlier == null) {
            turn.complete();
        } else {
            earlier.onComplete(_ -> loop.onLoop(turn::tryComplete).run());
            loop.after(loop.config().requestTimeoutMs(), turn::tryComplete);
        }
        return ended.andThen(_ -> lastOfKind.remove(kind, ended));
    }
}
