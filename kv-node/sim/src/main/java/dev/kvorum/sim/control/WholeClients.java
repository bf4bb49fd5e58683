package dev.kvorum.sim.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Loop;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that commands on a whole database, backups and points show one moment (D1 to D5). In one database of each
 * Redis bucket, transactions raise or delete both counters of a pair. In another, a connection writes rising numbers to
 * its keys in turn.
 */
final class WholeClients {
    private static final int OF_PAIRS = 7;
    private static final int OF_CHAINS = 9;
    private static final int PAIRS = 4;
    private static final int LINKS = 4;
    private static final int TIMEOUT_MS = 1_000;

    /** A request may be prolonged for 15 s. */
    private static final long LATEST_EFFECT_US = 20_000_000;

    private final CountClients counts;
    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Dice dice;
    private final List<Integer> buckets = new ArrayList<>();
    private final List<List<Key>> chains = new ArrayList<>();
    private final long maxPauseUs;
    private int moments;
    private boolean isStopped;

    WholeClients(CountClients counts, World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.counts = counts;
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.dice = dice;
        this.maxPauseUs = dice.of(30_000, 100_000);
    }

    void begin(IntConsumer clear) {
        counts.databases.stream().filter(number -> Key.databaseOf(number) == 0).forEach(buckets::add);
        for (int bucket : buckets) {
            int pairs = Key.inDatabase(bucket, OF_PAIRS);
            repeat(maxPauseUs, () -> write(pairs));
            repeat(2 * maxPauseUs, () -> readPair(pairs));
            repeat(400_000, () -> look(pairs));
            repeat(1_500_000, () -> clear.accept(pairs));
            repeat(800_000, () -> listCounted(dice.pick(counts.databases)));
            if (!Key.hasSlot(bucket)) {
                new Chain(bucket).goOn();
                repeat(600_000, () -> readChain(bucket));
            }
        }
    }

    void stop() {
        isStopped = true;
    }

    private void repeat(long maxUs, Runnable action) {
        world.schedule().after(dice.between(0L, maxUs), () -> {
            if (!isStopped) {
                action.run();
                repeat(maxUs, action);
            }
        });
    }

    private long nowUs() {
        return world.schedule().nowUs();
    }

    /** The client gets exactly one reply; null if the node has failed or stalls. */
    private void send(Node node, Key key, Operation operation, Consumer<@Nullable ClientReply> client) {
        int majority = world.settings().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        boolean[] isOpen = {true};
        Consumer<@Nullable ClientReply> once = reply -> {
            if (isOpen[0]) {
                isOpen[0] = false;
                world.tellClient(() -> node + " answers " + operation + " at " + key + " with " + reply);
                client.accept(reply);
            }
        };
        node.submit(new ClientRequest(key, operation, levels, null, 0, TIMEOUT_MS), once);
        world.schedule().after(LATEST_EFFECT_US, () -> once.accept(null));
    }

    private void send(List<Key> keys, Operation each, Consumer<@Nullable ClientReply> client) {
        List<Step> steps = keys.stream().map(key -> new Step(key, each)).toList();
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        send(dice.pick(world.nodes()), keys.getFirst(), program, client);
    }

    /** An accepted loss may take a part of anything. */
    private void require(boolean holds, String otherwise, Object first, Object second) {
        Key any = new Key(buckets.getFirst(), new byte[1]);
        Violation.unless(
                holds
                        || IntStream.range(0, Slots.COUNT)
                                .anyMatch(slot -> excusedUntilUs.applyAsLong(any.hiddenIn(slot, new byte[0])) > 0),
                otherwise,
                first,
                second);
    }

    private static long numberOf(KvObject object) {
        Sibling value = object.newest(1);
        return value == null ? 0 : Long.parseLong(new String(value.value(), UTF_8));
    }

    private static List<Long> numbersOf(ClientReply.Ran ran) {
        return ran.steps().stream()
                .map(step -> numberOf(((ClientReply.Value) step).object()))
                .toList();
    }

    // ---- clearing

    /** Repeats the transaction until it is acknowledged. */
    void clear(int bucket, Runnable done) {
        WholeCommand command = bucket == Key.inAllDatabases(bucket) ? WholeCommand.CLEAR_ALL : WholeCommand.CLEAR;
        int database = command == WholeCommand.CLEAR ? bucket : Key.inDatabase(bucket, 0);
        KeyLives.Clearing clearing = counts.lives.onClearing(bucket, SlotRange.ALL, nowUs());
        send(dice.pick(world.nodes()), command.keyIn(database), command.call(), reply -> {
            if (reply instanceof ClientReply.Answered) {
                clearing.answeredUs = nowUs();
                done.run();
                return;
            }
            if (reply instanceof ClientReply.Failed failed && failed.outcome() == Outcome.NOT_APPLIED) {
                counts.lives.forget(clearing);
            }
            clearing.overUs = nowUs() + LATEST_EFFECT_US;
            world.schedule().after(dice.between(50_000L, 500_000L), () -> clear(bucket, done));
        });
    }

    // ---- pairs

    private static List<Key> pair(int database, int number) {
        return List.of(
                new Key(database, ("left-" + number).getBytes(UTF_8)),
                new Key(database, ("right-" + number).getBytes(UTF_8)));
    }

    private static List<Key> allPairs(int database) {
        return IntStream.range(0, PAIRS)
                .boxed()
                .flatMap(number -> pair(database, number).stream())
                .toList();
    }

    private void write(int database) {
        Operation each = dice.chance(350) ? new Operation.Delete(Condition.NONE) : new Operation.Add(1);
        send(pair(database, dice.below(PAIRS)), each, _ -> {});
    }

    private void readPair(int database) {
        send(pair(database, dice.below(PAIRS)), new Operation.Read(), reply -> {
            if (reply instanceof ClientReply.Ran ran) {
                requireEqual("D1: a transaction", numbersOf(ran));
            }
        });
    }

    private void requireEqual(String reader, List<Long> pairs) {
        for (int at = 0; at < pairs.size(); at += 2) {
            require(pairs.get(at).equals(pairs.get(at + 1)), "%s shows half a transaction: %s", reader, pairs);
        }
    }

    private void look(int database) {
        if (dice.chance(500)) {
            count(database);
            return;
        }
        List<Key> keys = allPairs(database);
        pin(
                database,
                view -> list(view, database, names -> {
                    requireEqual(
                            "D3: a listing",
                            keys.stream()
                                    .map(key -> names.contains(key) ? 1L : 0L)
                                    .toList());
                    view.read(keys, ViewReader.Detail.VALUES, reply -> {
                        view.release();
                        if (reply instanceof ClientReply.Ran ran) {
                            requireEqual("D3: a view", numbersOf(ran));
                            long live = numbersOf(ran).stream()
                                    .filter(number -> number > 0)
                                    .count();
                            require(live == names.size(), "D3: a view lists %s, but has %s", names, numbersOf(ran));
                            moments++;
                        }
                    });
                }));
    }

    /** The estimates of {@link CountClients} and the marks give the leaders their counts. */
    private void count(int database) {
        send(dice.pick(world.nodes()), WholeCommand.COUNT.keyIn(database), WholeCommand.COUNT.call(), reply -> {
            if (reply instanceof ClientReply.Answered it && it.answer() instanceof Answer.Int(long keys)) {
                require(keys % 2 == 0 && keys <= 2 * PAIRS, "D2: database %s has %s keys", database, keys);
            }
        });
    }

    private void pin(int database, Consumer<ViewReader> reader) {
        Node node = dice.pick(world.nodes());
        send(node, WholeCommand.PIN.keyIn(database), WholeCommand.PIN.call(), reply -> {
            if (reply instanceof ClientReply.Answered pinned) {
                var view = new ViewReader(pinned.answer(), (question, sink) -> {
                    if (node.isServing()) {
                        Loop.askLeader(node, question, sink);
                    }
                });
                world.schedule().after(dice.of(0, 50_000, 500_000), () -> reader.accept(view));
            }
        });
    }

    private static void list(ViewReader view, int database, Consumer<Set<Key>> then) {
        Set<Key> names = new TreeSet<>();
        var filter = new KeyFilter(List.of(new Key(database, new byte[0])), KeyFilter.ANY, false);
        Function<List<Key>, ClientReply.@Nullable Failed> pages = page -> {
            names.addAll(page);
            return null;
        };
        view.list(filter, pages, failed -> {
            if (failed == null) {
                then.accept(names);
            } else {
                view.release();
            }
        });
    }

    /** A view must also be as recent as any listing (N2). */
    private void listCounted(int database) {
        long begunUs = nowUs();
        pin(
                database,
                view -> list(view, database, names -> {
                    view.release();
                    counts.lives
                            .keys()
                            .filter(key -> key.bucket() == database)
                            .forEach(key -> Violation.unless(
                                    names.contains(key)
                                            ? counts.mayBeLive(key, begunUs)
                                            : !counts.mustBeLive(key, begunUs),
                                    "D3: a view of %s µs is wrong about %s",
                                    begunUs,
                                    key));
                }));
    }

    // ---- chains

    /** One connection. It ends with a write that fails, and another begins. */
    private final class Chain {
        private final int bucket;
        private final Node node = dice.pick(world.nodes());
        private final int life = node.life();
        private final List<Key> keys = new ArrayList<>();
        private long number = 1;

        Chain(int bucket) {
            this.bucket = bucket;
            for (int link = 0; link < LINKS; link++) {
                keys.add(new Key(Key.inDatabase(bucket, OF_CHAINS), (link + "-of-" + chains.size()).getBytes(UTF_8)));
            }
            chains.add(keys);
        }

        void goOn() {
            byte[] value = Long.toString(number).getBytes(UTF_8);
            var put = new Operation.Put(Kind.BYTES, "", value, Expiry.NEVER, Condition.NONE);
            send(node, keys.get((int) (number % LINKS)), put, reply -> {
                boolean isDone = reply instanceof ClientReply.Written;
                number++;
                world.schedule().after(isDone ? dice.between(0L, maxPauseUs / 4) : 300_000, () -> {
                    if (!isStopped) {
                        (isDone && node.life() == life ? this : new Chain(bucket)).goOn();
                    }
                });
            });
        }
    }

    private void readChain(int bucket) {
        List<Key> keys = chains.getLast();
        pin(
                Key.inDatabase(bucket, OF_CHAINS),
                view -> view.read(keys, ViewReader.Detail.VALUES, reply -> {
                    view.release();
                    if (reply instanceof ClientReply.Ran ran) {
                        requirePrefix("D4: a view", numbersOf(ran));
                    }
                }));
    }

    /** Only a clearing may have taken one of the last numbers, and then its key is absent. */
    private void requirePrefix(String reader, List<Long> numbers) {
        long last = numbers.stream().mapToLong(Long::longValue).max().orElse(0);
        boolean isPrefix = numbers.stream().allMatch(number -> number == 0 || number > last - LINKS);
        require(isPrefix, "%s has a write of a connection without an earlier one: %s", reader, numbers);
    }

    // ---- restores

    void onRestored(String what, Map<Key, KvObject> objects) {
        Function<List<Key>, List<Long>> numbers = keys -> keys.stream()
                .map(key -> numberOf(objects.getOrDefault(key, KvObject.ABSENT)))
                .toList();
        buckets.forEach(
                bucket -> requireEqual("D1: " + what, numbers.apply(allPairs(Key.inDatabase(bucket, OF_PAIRS)))));
        chains.forEach(keys -> requirePrefix("D4: " + what, numbers.apply(keys)));
    }

    /** Without anti-entropy, a leader may never catch up. */
    void finish(Patience patience) {
        for (int bucket : world.healing().has(Feature.ANTI_ENTROPY) ? buckets : List.<Integer>of()) {
            int before = moments;
            patience.until("a view is read (D5)", 500_000, () -> {
                look(Key.inDatabase(bucket, OF_PAIRS));
                return moments > before;
            });
        }
        patience.until(
                "no lock or view is left (D5)",
                1_000_000,
                () -> world.answering().stream()
                        .flatMap(node -> node.machines().stream())
                        .allMatch(
                                lane -> lane.leaders().views() + lane.leaders().openTransactions() == 0));
    }
}
