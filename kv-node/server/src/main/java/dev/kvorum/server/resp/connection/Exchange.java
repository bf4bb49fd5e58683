package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One command on keys, from its submission to its reply. It remembers what held when the command was read, because the
 * connection may log in as another user or choose other options meanwhile.
 */
final class Exchange {
    final Responder responder;
    final ReplyDetail manner;
    private final String command;
    private final String user;
    private final long startNs;
    private final @Nullable Consumer<List<KeyUse>> observer;

    Exchange(Responder responder) {
        this.responder = responder;
        this.manner = responder.shell.choices.manner();
        this.command = responder.shell.client.command();
        this.user = responder.shell.choices.userName();
        this.startNs = responder.machine.pipeline().turnNs();
        Caching caching = responder.shell.choices.caching();
        this.observer = caching == null ? null : caching.observer();
    }

    /** The reply's place must still be in the queue, so that an invalidation cannot overtake it. */
    void track(@Nullable Key key, @Nullable Operation operation, ClientReply answer) {
        if (observer != null) {
            observer.accept(KeyUse.of(key, operation, answer));
        }
    }

    /**
     * Reserves the present command's place in the order of replies, and returns what fills it. Only the reply stays in
     * that queue; the operation and the stored object, which may be large, do not.
     *
     * @param values how many values the reply may show
     */
    Consumer<ClientReply> expect(@Nullable Key key, Operation operation, Shape shape, int values) {
        LaterReply pending = responder.later();
        ReplyMemory memory = responder.machine.memory();
        for (int value = 0; value < values; value++) {
            memory.ask();
        }
        return answer -> {
            Reply reply = reply(shape, answer);
            for (int value = 0; value < values; value++) {
                memory.arrived(reply.sizeBytes() / values);
            }
            pending.set(memory.mayKeep(reply.sizeBytes(), operation) ? reply : reply(shape, ReplyMemory.NO_ROOM));
            if (answer.failure() == null && !operation.onlyReads()) {
                pending.onWriteApplied();
            }
            noteIfSlow(key);
            track(key, operation, answer);
        };
    }

    private Reply reply(Shape shape, ClientReply answer) {
        return manner.explained(
                answer instanceof Failed failed ? responder.failure(manner, failed) : shape.of(answer), answer);
    }

    void noteIfSlow(@Nullable Key key) {
        SlowLog log = responder.shell.loop.node().access().slowLog();
        long endNs = responder.machine.pipeline().answeredNs();
        CurrentRing founded = responder.shell.loop.node().founded();
        if (founded != null
                && log.mayTake(founded.lowestSlowUs(), startNs, endNs)
                && log.limits(user).under(configOf(key, founded)).isSlow(endNs - startNs)) {
            List<String> words = key == null ? List.of(command) : List.of(command, shown(key));
            RespClient client = responder.shell.client;
            log.add(new SlowLog.Sent(user, client.address(), client.name(), words), startNs, endNs);
        }
    }

    private RedisConfig configOf(@Nullable Key key, CurrentRing founded) {
        if (key != null) {
            return founded.buckets().get(key.baseBucket()).config();
        }
        CurrentRing.Bucket bucket = responder.shell.choices.bucket(founded);
        return bucket == null ? RedisConfig.NONE : bucket.settings().config();
    }

    private static String shown(Key key) {
        return new String(
                key.bytes(), 0, Math.min(key.bytes().length, SlowLog.MAX_KEY_BYTES), StandardCharsets.ISO_8859_1);
    }
}
