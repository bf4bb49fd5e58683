package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.EventFlags;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Clients that publish numbered messages in the leader bucket: alone, in transactions at any home, and as the
 * notifications of writes. Each process has a subscriber, which must get each client's messages in order (M1), and all
 * of them after the faults (M2).
 */
final class MessageClients {
    private static final String PREFIX = "message:";

    /** Every subscriber listens to this channel. */
    private static final String COMMON = "news";

    /** Only some listen to this one, so the others must not wait for its messages. */
    private static final String RARE = "rare";

    private static final long STEP_US = 50_000;

    private final World world;
    private final Dice dice;
    private final LeaderRequests requests;
    private final boolean hasEvents;
    private final long maxPauseUs;
    private final Map<Integer, Subscriber> subscribers = new HashMap<>();
    private int publishers;
    private boolean isStopped;

    MessageClients(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.maxPauseUs = dice.of(60_000, 600_000, 600_000);
        this.hasEvents = dice.chance(500);
        this.requests = new LeaderRequests(
                new Key(world.leaderBucket(), COMMON.getBytes(UTF_8)),
                world.settings().factor(),
                2_000);
    }

    void begin() {
        if (!isStopped) {
            List<Node> nodes = world.answering();
            nodes.forEach(this::subscribe);
            if (!nodes.isEmpty()) {
                new Publisher(dice.pick(nodes), dice.between(2, 8)).goOn();
            }
            world.schedule().after(dice.between(0L, maxPauseUs), this::begin);
        }
    }

    void stop() {
        isStopped = true;
    }

    /** Called when the cluster has recovered. */
    void finish(Decided newest) {
        var patience = new Patience(world.schedule(), 60_000_000, world::describe);
        patience.until("the brokers know all subscribers (M2)", STEP_US, () -> {
            List<Node> nodes = members(newest);
            if (!nodes.stream().allMatch(node -> node.broker().hasSubscriber())) {
                // Until they hear of the new subscriber, the others may count that of the node's former process.
                nodes.forEach(this::subscribe);
                return false;
            }
            return !world.hasLateFrame() && nodes.stream().allMatch(node -> receivers(node) == nodes.size());
        });
        List<Node> nodes = members(newest);
        if (!nodes.isEmpty()) {
            var last = new Publisher(dice.pick(nodes), 60);
            last.goOn();
            patience.until(
                    "all messages arrive (M2)",
                    STEP_US,
                    () -> last.left == 0
                            && nodes.stream()
                                    .map(node -> Objects.requireNonNull(subscribers.get(node.index())))
                                    .allMatch(subscriber -> subscriber.received.containsAll(last.forAll)));
        }
    }

    private List<Node> members(Decided newest) {
        return world.nodes().stream()
                .filter(node -> node.isServing() && newest.ring().node(node.id()) != null)
                .toList();
    }

    private long receivers(Node node) {
        return node.broker().receivers(world.leaderBucket(), COMMON.getBytes(UTF_8));
    }

    private void subscribe(Node node) {
        if (node.broker().hasSubscriber()) {
            return;
        }
        List<Topic> topics = new ArrayList<>(List.of(channel("__keyevent@0__:set")));
        topics.add(dice.chance(500) ? channel(COMMON) : new Topic(world.leaderBucket(), Topic.Kind.PATTERN, "n*"));
        if (dice.chance(300)) {
            topics.add(channel(RARE));
        }
        if (hasEvents) {
            EventFlags flags = Objects.requireNonNull(EventFlags.parse("E$"));
            node.broker().step(new BrokerInput.Configure(world.leaderBucket(), flags, 1));
        }
        var subscriber = new Subscriber(node);
        subscribers.put(node.index(), subscriber);
        node.broker().subscribe(topics, subscriber::onMessage);
    }

    private Topic channel(String name) {
        return new Topic(world.leaderBucket(), Topic.Kind.CHANNEL, name);
    }

    private final class Subscriber {
        final Set<String> received = new HashSet<>();
        private final Map<String, Integer> lastByPublisher = new HashMap<>();
        private final Node node;

        Subscriber(Node node) {
            this.node = node;
        }

        void onMessage(Published message) {
            String text = new String(message.content(), UTF_8);
            if (text.startsWith(PREFIX)) {
                world.tellClient(() -> "the subscriber of " + node + " gets " + text);
                int colon = text.lastIndexOf(':');
                int number = Integer.parseInt(text.substring(colon + 1));
                int last = Objects.requireNonNullElse(lastByPublisher.put(text.substring(0, colon), number), 0);
                Violation.unless(last < number, "M1: the subscriber of %s gets %s after number %d", node, text, last);
                received.add(text);
            }
        }
    }

    /** One connection. It awaits each reply, and ends at an error, whose write may still follow. */
    private final class Publisher {
        /** The acknowledged messages to which every subscriber listens. */
        final List<String> forAll = new ArrayList<>();

        int left;
        private final int id = ++publishers;
        private final Node node;
        private final int process;
        private int number;

        Publisher(Node node, int messages) {
            this.node = node;
            this.process = node.life();
            this.left = messages;
        }

        void goOn() {
            if (left > 0) {
                node.run(process, this::publish);
            }
        }

        private void publish() {
            String text = PREFIX + id + ":" + ++number;
            int way = dice.below(hasEvents ? 5 : 4);
            String channel = way < 4 && dice.chance(250) ? RARE : COMMON;
            world.tellClient(() -> text + " goes to " + node + " in way " + way);
            if (way < 2) {
                node.broker().step(new BrokerInput.Publish(Published.on(channel(channel), text.getBytes(UTF_8))));
                onAcknowledged(channel, text);
                return;
            }
            node.submit(way == 4 ? put(text) : transaction(channel, text), reply -> {
                if (reply == null || reply.failure() != null) {
                    left = 0;
                } else {
                    onAcknowledged(channel, text);
                }
            });
        }

        private ClientRequest put(String key) {
            return requests.of(
                    requests.key(key), new Operation.Put(Kind.BYTES, "", new byte[1], Expiry.NEVER, Condition.NONE));
        }

        private ClientRequest transaction(String channel, String text) {
            String key = "announced-" + dice.below(4);
            List<Words> commands = new ArrayList<>();
            commands.add(Words.of(dice.chance(700) ? "INCR" : "EXISTS", key));
            if (world.isCrossSlot() && dice.chance(300)) {
                commands.add(Words.of("INCR", "announced"));
            }
            commands.add(Words.of("PUBLISH", channel, text));
            return new LeaderRequests(requests.key(key), requests.factor(), requests.timeoutMs())
                    .of(commands, List.of());
        }

        private void onAcknowledged(String channel, String text) {
            if (channel.equals(COMMON)) {
                forAll.add(text);
            }
            left--;
            goOn();
        }
    }
}
