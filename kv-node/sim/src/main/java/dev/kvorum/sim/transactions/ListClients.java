package dev.kvorum.sim.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.watch.Watcher;
import dev.kvorum.sim.world.Databases;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Clients that read and append to lists in several slots. They repeat a write with an id, at times while its first
 * attempt still runs, and at times after the answer.
 */
final class ListClients {
    private static final int ATTEMPTS_WITH_ID = 4;
    private static final long STEP_US = 20_000;

    private final TransactionRun run;
    private final World world;
    private final Dice dice;
    private final LeaderRequests requests;
    private final ListMix mix;
    private final List<String> tags = new ArrayList<>();
    private final int idsPerMille;
    private final int watchesPerMille;
    private final int followUpsPerMille;
    private final boolean stressesWatches;
    private int listingsPerMille;
    private @Nullable ListHistory history;

    ListClients(TransactionRun run, int idsPerMille, Dice dice) {
        this.run = run;
        this.world = run.world;
        this.dice = dice;
        this.idsPerMille = idsPerMille;
        requests = run.requests(dice.of(300, 1_000, 2_000));
        mix = new ListMix(dice.split());
        watchesPerMille = dice.of(0, 100, 300);
        stressesWatches = world.settings().flaws().area() == WorldSettings.Area.WATCH;
        followUpsPerMille = stressesWatches ? 1_000 : dice.of(100, 400, 800);
        for (int left = dice.of(4, 4, 6, 12); left > 0; left--) {
            tags.add(tags.size() > 1 && dice.chance(200) ? dice.pick(tags) : "{t" + dice.below(50) + "}");
        }
        if (world.hasDatabases()) {
            tags.replaceAll(tag -> Databases.prefix(dice.pick(Databases.USED)) + tag);
        }
    }

    void begin(int clients, int perSecond) {
        for (int client = 0; client < clients; client++) {
            think(2_000_000L * clients / perSecond);
        }
    }

    /** Lets so many requests end with {@code KEYS}. Keys are then replaced more often, for listings to differ. */
    void alsoList(int perMille) {
        listingsPerMille = perMille;
    }

    /** Null from an accepted loss until all replicas know of it. */
    @Nullable
    ListHistory history() {
        long excusedUs = run.excusedUntilUs(tags);
        if (history != null && excusedUs > history.begunUs) {
            history.check();
            history = null;
        }
        if (history == null && excusedUs <= nowUs()) {
            history = new ListHistory(requests, tags, nowUs());
        }
        return history;
    }

    /** Clients often wake at the same moment, or their requests would seldom meet. */
    private void think(long mostUs) {
        long delayUs =
                dice.chance(700) ? mostUs - nowUs() % mostUs + dice.between(0L, 3_000L) : dice.between(0L, 3_000L);
        run.later(delayUs, () -> act(() -> think(mostUs)));
    }

    void act(Runnable then) {
        ListHistory lists = history();
        if (lists == null) {
            then.run();
            return;
        }
        if (dice.chance(listingsPerMille > 0 ? 500 : 50)) {
            lists.replaceKey(dice.below(tags.size()));
        }
        List<String> keys = mix.shuffled(lists.current);
        ListRequest request = lists.add(nowUs());
        if (!dice.chance(watchesPerMille)) {
            fill(request, keys);
            new Exchange(lists, request, then).attempt();
            return;
        }
        String name = keys.removeLast();
        run.submit(dice.pick(world.nodes()), requests.of(requests.key(name), new Operation.Read()), reply -> {
            if (reply instanceof ClientReply.Value read) {
                request.watch(name, requests.key(name), read);
            }
            fill(request, keys);
            new Exchange(lists, request, then).attempt();
        });
    }

    private void fill(ListRequest request, List<String> keys) {
        boolean lists = dice.chance(listingsPerMille);
        if (!lists || !request.watched.isEmpty() || dice.chance(700)) {
            mix.fill(request, keys);
        }
        if (lists) {
            String tag = dice.pick(tags);
            request.listKeys(dice.chance(200) ? tag : tag.substring(0, tag.indexOf('{') + 1));
        }
    }

    /** Looks at a key whose participant may not have heard of the commit yet. */
    private void followUp(ListHistory lists, String name) {
        if (stressesWatches || dice.chance(500)) {
            Watcher.glanceAt(requests.key(name), world, run.histories, dice.split());
        } else {
            ListRequest read = lists.add(nowUs());
            read.read(List.of(name));
            new Exchange(lists, read, () -> {}).attempt();
        }
    }

    /** Requires that contended transactions succeed at once (X2), and reads all lists. All shards must serve. */
    void finish(Patience patience) {
        patience.until("all replicas know of the accepted losses", STEP_US, () -> history() != null);
        patience.until("the delayed frames have arrived", STEP_US, () -> !world.hasLateFrame());
        patience.until("the links that the faults have broken are closed", STEP_US, () -> !world.hasHalfOpenLink());
        ListHistory lists = Objects.requireNonNull(history);
        readAll(lists, patience);
        int terms = world.count(ReplicationEffect.Event.TERM_STARTED);
        List<ListRequest> rivals = new ArrayList<>();
        for (int first = 0; first < 4; first++) {
            List<String> keys = new ArrayList<>(lists.current.subList(0, 4));
            Collections.rotate(keys, first);
            rivals.add(lists.add(nowUs()));
            keys.forEach(rivals.getLast()::append);
        }
        List<String> failures = sendOnce(rivals, patience);
        Violation.unless(
                failures.isEmpty() || world.count(ReplicationEffect.Event.TERM_STARTED) > terms,
                "X2: contended transactions fail without a fault: %s",
                failures);
        readAll(lists, patience);
    }

    private void readAll(ListHistory lists, Patience patience) {
        ListRequest read;
        do {
            read = lists.add(nowUs());
            read.read(List.copyOf(lists.keys.keySet()));
        } while (!sendOnce(List.of(read), patience).isEmpty());
    }

    /** Returns the failures. */
    private List<String> sendOnce(List<ListRequest> all, Patience patience) {
        List<String> failures = new ArrayList<>();
        for (ListRequest request : all) {
            request.openAttempts++;
            ClientRequest sent = run.requests(3_000).of(request.withSelects(), List.of());
            run.submit(dice.pick(run.world.answering()), sent, reply -> {
                onReply(request, reply);
                if (!request.isAnswered()) {
                    failures.add(request + ": " + reply);
                }
            });
        }
        patience.until("transactions succeed (X2)", STEP_US, run::isIdle);
        return failures;
    }

    private void onReply(ListRequest request, ClientReply reply) {
        world.tellClient(() -> request + " answered " + reply);
        if (reply instanceof ClientReply.Failed failed) {
            request.openAttempts -= failed.outcome() == Outcome.NOT_APPLIED ? 1 : 0;
            return;
        }
        request.onAnswered(LeaderRequests.answers(reply), nowUs());
        Set<Integer> withoutIntent = new TreeSet<>();
        for (String name : request.hasCommitted() ? request.appends : List.<String>of()) {
            Key key = requests.key(name);
            Predicate<KvObject> hasAppend = object -> ListRequest.list(object).contains(request.number);
            run.histories.onAcknowledged(key, hasAppend);
            if (!run.commits.wasPrepared(key, hasAppend)) {
                withoutIntent.add(key.slot());
                boolean mayBeOwn =
                        key.slot() == requests.key(request.firstKey()).slot()
                                || (world.healing().has(Feature.COMMON_KEYS) && run.commits.wasCoordinatedBy(key));
                Violation.unless(
                        mayBeOwn && withoutIntent.size() == 1,
                        "T5: %s has changed %s without an intent",
                        request,
                        name);
            }
        }
    }

    private long nowUs() {
        return world.schedule().nowUs();
    }

    private final class Exchange {
        private final ListHistory lists;
        private final ListRequest request;
        private final ClientRequest sent;
        private final Runnable then;
        private int attempts;
        private boolean isOver;

        Exchange(ListHistory lists, ListRequest request, Runnable then) {
            this.lists = lists;
            this.request = request;
            this.then = then;
            byte[] id = (lists.begunUs + "-" + request.number).getBytes(UTF_8);
            boolean hasId = !request.appends.isEmpty() && dice.chance(idsPerMille);
            this.sent =
                    requests.of(request.withSelects(), request.watched).withId(hasId ? RequestId.parse("", id) : null);
        }

        void attempt() {
            attempts++;
            request.openAttempts++;
            Node node = dice.pick(world.nodes());
            world.tellClient(() -> request + " to " + node);
            run.submit(node, sent, this::onEnd);
            if (sent.id() != null && dice.chance(150)) {
                run.later(dice.between(0L, dice.of(2_000, 1_000_000)), this::attempt);
            }
        }

        private void onEnd(ClientReply reply) {
            if (history() == lists) {
                onReply(request, reply);
            }
            if (request.hasCommitted() && !request.appends.isEmpty() && dice.chance(followUpsPerMille)) {
                run.later(
                        1,
                        () -> request.appends.stream()
                                .filter(name -> !name.equals(request.firstKey()))
                                .forEach(name -> followUp(lists, name)));
            }
            if (!request.isAnswered() && sent.id() != null && attempts < ATTEMPTS_WITH_ID) {
                run.later(dice.between(0L, 300_000L), this::attempt);
            } else if (!isOver) {
                isOver = true;
                then.run();
            }
        }
    }
}
