package dev.kvorum.server.resp.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.FakePeers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A starting node copies the scripts of another, whose first answer the test holds back. */
class ScriptCopiesIT {

    private static final byte[] FLUSHED = "return 'flushed'".getBytes(UTF_8);
    private static final byte[] LATER = "return 'later'".getBytes(UTF_8);

    @AutoClose
    private final DoorFixture starting = new DoorFixture();

    private final Promise<byte[]> firstPage = Promise.promise();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch copied = new CountDownLatch(1);
    private boolean hasFlushed;

    @Test
    void aPageFromBeforeAFlushIsDroppedAndTheCopyGoesOn() throws InterruptedException {
        starting.node.buckets(BucketSettings.shardedRedis("default"));
        starting.node.raiseFeatureLevel();
        int port = starting.listen(starting.respDoor(DoorFixture.doors()));
        startSource();
        assertThat(asked.await(10, SECONDS)).isTrue();

        try (var client = new RawSocket(port)) {
            assertThat(FakeCluster.ask(client, "SCRIPT FLUSH")).isEqualTo("OK");
        }
        starting.run(() -> firstPage.complete(page(FLUSHED)));

        assertThat(copied.await(10, SECONDS)).isTrue();
        ScriptTexts texts = starting.node.scripts().texts(0);
        assertThat(texts.get(ScriptTexts.sha(FLUSHED))).isNull();
        assertThat(texts.get(ScriptTexts.sha(LATER))).isEqualTo(LATER);
    }

    private void startSource() {
        var peers = new FakePeers();
        var source = new Inquiries(starting.vertx.getOrCreateContext(), peers);
        source.serve(Topic.END_SCRIPTS, _ -> {
            hasFlushed = true;
            return Future.succeededFuture(Inquiries.bytes(out -> out.putBytes(new byte[] {1})));
        });
        source.serve(Topic.LOADED_SCRIPTS, in -> {
            var _ = in.getVar();
            return pageAfter(in.getText());
        });
        Map<NodeId, FakePeers> links = new ConcurrentHashMap<>();
        peers.join(FakeNode.id(1), links);
        starting.run(() -> starting.peers.join(FakeNode.id(0), links));
    }

    private Future<byte[]> pageAfter(String sha) {
        if (!hasFlushed) {
            asked.countDown();
            return firstPage.future();
        }
        if (!sha.equals(ScriptTexts.sha(LATER))) {
            return Future.succeededFuture(page(LATER));
        }
        copied.countDown();
        return Future.succeededFuture(Inquiries.bytes(out -> out.putVar(0)));
    }

    private static byte[] page(byte[] script) {
        return Inquiries.bytes(out -> out.putVar(1).putVar(0).putBytes(script));
    }
}
