package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.pubsub.Broker;
import dev.kvorum.core.pubsub.BrokerEffect;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.VectorClock;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.memory.Budget;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerShellTest {
    private static final Topic NEWS = new Topic(0, Topic.Kind.CHANNEL, "news");
    private static final long SOURCE = 7;

    private record Listener(Context context, CompletableFuture<String> heard)
            implements BrokerShell.Client, BrokerShell.Sender {
        @Override
        public void onMessage(Topic subscribed, Published message) {
            heard.complete("delivered");
        }

        @Override
        public void onMissed() {
            heard.complete("missed");
        }

        @Override
        public boolean send(NodeId to, BrokerMessage message) {
            return true;
        }

        @Override
        public void onWake(Topic key, WakeCause cause) {}

        @Override
        public void onSynced() {}

        @Override
        public void unblock(Answer answer) {}
    }

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void largeMessageThatHasWaitedIsChargedOnlyOnce() {
        var listener = new Listener(vertx.getOrCreateContext(), new CompletableFuture<>());
        Budget budget = Budget.of(64 << 20, 0);
        budget.clients().add(budget.clients().mostBytes() - (3 << 20));
        var shell = new BrokerShell(() -> null, budget, listener);
        shell.enter(1, listener);
        shell.step(new BrokerInput.Join(1, List.of(NEWS)));
        shell.step(new BrokerInput.LinkOpened(FakeNode.id(1)));
        shell.step(new BrokerInput.LinkOpened(FakeNode.id(2)));

        var large = new BrokerMessage.Stamped(8, 1, afterOneMessage(), null, Published.on(NEWS, new byte[2 << 20]));
        shell.step(new BrokerInput.Received(FakeNode.id(1), large));
        shell.step(new BrokerInput.Received(FakeNode.id(2), new BrokerMessage.Progress(SOURCE, 1)));

        assertThat(listener.heard).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("delivered");
    }

    private static VectorClock afterOneMessage() {
        Broker other = new Broker(SOURCE, 0);
        List<BrokerEffect> effects = new ArrayList<>();
        other.step(0, new BrokerInput.OrderEnabled(), effects::add);
        other.step(0, new BrokerInput.Join(1, List.of(NEWS)), effects::add);
        other.step(0, new BrokerInput.Publish(Published.on(NEWS, new byte[0])), effects::add);
        return other.order().clock();
    }
}
