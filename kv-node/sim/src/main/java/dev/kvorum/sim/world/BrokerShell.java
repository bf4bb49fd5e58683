package dev.kvorum.sim.world;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.pubsub.Broker;
import dev.kvorum.core.pubsub.BrokerEffect;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.VectorClock;
import dev.kvorum.core.request.Notice;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Broker} of one simulated process. As in the server, its messages wait for the first event loop, so
 * the replies of lanes can overtake them. The witness's audience hears all notices too.
 */
public final class BrokerShell implements Audience {
    private final Node node;
    private final Broker broker;
    private final Audience witness;
    private @Nullable Consumer<BrokerMessage.Published> subscriber;
    private long lastSentUs;

    BrokerShell(Node node) {
        this.node = node;
        this.witness = node.world().witness().audience();
        this.broker = new Broker(new SplittableRandom(((long) node.index() << 32) + node.life()).nextLong(), 16_384);
        step(new BrokerInput.OrderEnabled());
    }

    public boolean hasSubscriber() {
        return subscriber != null;
    }

    /** Connects the only subscriber of this process. */
    public void subscribe(List<Topic> topics, Consumer<BrokerMessage.Published> client) {
        subscriber = client;
        step(new BrokerInput.Join(0, topics));
        step(new BrokerInput.Enabled());
    }

    VectorClock clock() {
        return broker.order().clock();
    }

    /** Takes the news of time and links from the inputs of the first event loop. */
    void onLoopInput(ReplicationInput input) {
        switch (input) {
            case ReplicationInput.Tick _ -> step(new BrokerInput.Tick());
            case ReplicationInput.LinkOpened(var peer) -> step(new BrokerInput.LinkOpened(peer));
            case ReplicationInput.LinkClosed(var peer) -> step(new BrokerInput.LinkClosed(peer));
            default -> {}
        }
    }

    public void step(BrokerInput input) {
        broker.step(node.nowMs(), input, this::perform);
        for (var due = broker.order().poll(); due != null; due = broker.order().poll()) {
            broker.step(node.nowMs(), new BrokerInput.Deliver(due), this::perform);
        }
    }

    private void perform(BrokerEffect effect) {
        if (effect instanceof BrokerEffect.Send(var to, var message)) {
            long nowUs = node.world().schedule().nowUs();
            lastSentUs = Math.max(lastSentUs + 1, nowUs + node.handUs());
            node.later(lastSentUs - nowUs, () -> node.loop(0).sendForBroker(to, message));
        } else if (effect instanceof BrokerEffect.Deliver delivery && subscriber != null) {
            subscriber.accept(delivery.message());
        }
    }

    @Override
    public long receivers(int bucket, byte[] channel) {
        return broker.directory().receivers(Topic.of(bucket, Topic.Kind.CHANNEL, channel));
    }

    @Override
    public boolean wantsEvents() {
        return broker.hasEvents() || witness.wantsEvents();
    }

    @Override
    public boolean wantsExpiries(int bucket) {
        return witness.wantsExpiries(bucket);
    }

    @Override
    public void hear(int bucket, List<Notice> notices, Notice.@Nullable Cause cause) {
        witness.hear(bucket, notices, cause);
        if (broker.directory().size() > 0) {
            step(new BrokerInput.Noticed(bucket, 0, notices, cause));
        }
    }

    @Override
    public void onFailedOver(Notice.Cause write) {
        step(new BrokerInput.FailedOver(write));
    }
}
