package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.node.lane.LoopInput;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.background.BackgroundShell;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.stream.Streams;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.cache.ObjectCache;
import dev.kvorum.storage.rocks.StorageConfig;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreAccessIT {

    private static final Key KEY = new Key(0, new byte[] {'k'});
    private static final int QUEUE_BYTES = 64 << 10;

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void objectThatWasBuiltOnARefusedOneLeavesNoWrongHash(@TempDir Path directory) throws IOException {
        var config = StorageConfig.of(directory, "node").with(new StorageConfig.Memory(1 << 20, 1 << 20, QUEUE_BYTES));
        NodeStorage storage = ((Recovery.Fresh) NodeStorage.open(config)).storage();
        KvObject tooLarge = value(1, QUEUE_BYTES);
        KvObject later = value(3, 1);
        try (storage) {
            Budget budget = Budget.of(1 << 20, 1 << 20);
            Loop loop = new Loop(vertx, context, 0, new Idle(), budget);
            var access = new StoreAccess(vertx, storage, new ObjectCache(1 << 20, 1 << 20), loop);
            inOneTurn(access, store(KvObject.ABSENT, tooLarge), store(tooLarge, value(2, 1)));
            inOneTurn(access, store(KvObject.ABSENT, later));
        }

        assertThat(storage.tree().hashes(List.of(SlotRange.ALL))).containsExactly(HashTree.hashOf(KEY, later));
    }

    private void inOneTurn(StoreAccess access, Store... stores) {
        Contexts.on(context, () -> {
                    List.of(stores).forEach(access::submit);
                    return Future.succeededFuture();
                })
                .await();
        Contexts.on(context, Future::succeededFuture).await();
    }

    private static Store store(KvObject former, KvObject object) {
        return new Store(1, KEY, object, Durability.FSYNC, HashTree.change(KEY, former, object), 0);
    }

    private static KvObject value(long sequence, int bytes) {
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(7, sequence), Kind.BYTES, "", 0, sequence, new byte[0], new byte[bytes]));
    }

    /** The node of a loop that runs no lanes. */
    private static final class Idle implements Loop.Node {

        @Override
        public ScratchFiles scratch() {
            return new ScratchFiles(Path.of(""), () -> true);
        }

        @Override
        public NodeScripts scripts() {
            return new NodeScripts();
        }

        @Override
        public ClientReply.@Nullable Failed refusal() {
            return null;
        }

        @Override
        public void hand(int loop, LoopInput input) {}

        @Override
        public void onMerged() {}

        @Override
        public void onSettled(int lane, long epoch) {}

        @Override
        public void onRebuilt(int shard, long epoch) {}

        @Override
        public void onBug(Throwable bug) {}

        @Override
        public void onStoreTrouble() {}

        @Override
        public void onLogged(LogNews news) {}

        @Override
        public BrokerShell broker() {
            throw new AssertionError("a loop without lanes has no broker");
        }

        @Override
        public BackgroundShell background() {
            return new BackgroundShell(100);
        }

        @Override
        public Streams streams() {
            throw new AssertionError("a loop without lanes has no streams");
        }
    }
}
