package dev.kvorum.server.resp.order;

import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.View;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ShardLeaders;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The views that the commands of one event loop are reading. It renews their leases, and bounds their memory. */
public final class OpenViews {

    /** Each may bring some megabytes of values that no budget knows of yet. */
    private static final int MAX_READS = 4;

    private final Supplier<ShardLeaders> leaders;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);
    private int reads;

    public OpenViews(Supplier<ShardLeaders> leaders) {
        this.leaders = leaders;
    }

    /** Takes the answer to {@code WholeCommand.PIN}. The caller must close the result. */
    public Open open(Answer pinned) {
        return new Open(pinned, Objects.requireNonNull(Vertx.currentContext()));
    }

    private void readOn() {
        while (reads < MAX_READS && !waiting.isEmpty()) {
            reads++;
            waiting.remove().run();
        }
    }

    /** One command's use of a view. */
    public final class Open {
        public final ViewReader reader;

        private final Context loop;
        private final long timer;

        private Open(Answer pinned, Context loop) {
            this.loop = loop;
            this.reader = new ViewReader(
                    pinned,
                    (question, sink) ->
                            leaders.get().ask(question, answer -> loop.runOnContext(_ -> sink.accept(answer))));
            this.timer = loop.owner().setPeriodic(View.LEASE_MS / 4, _ -> reader.renew());
        }

        void read(List<Key> keys, ViewReader.Detail detail, Consumer<ClientReply> sink) {
            waiting.add(() -> reader.read(keys, detail, reply -> {
                reads--;
                readOn();
                sink.accept(reply);
            }));
            readOn();
        }

        /** Only the first call counts. */
        public void close() {
            if (loop.owner().cancelTimer(timer)) {
                reader.release();
            }
        }
    }
}
