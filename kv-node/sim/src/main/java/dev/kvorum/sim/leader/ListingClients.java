package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that each keep one key of a bucket with one slot, and replace it by the next of their series in a
 * transaction. Every listing must therefore show exactly one key of each, and none that is older than the last
 * acknowledged (L13).
 */
final class ListingClients {

    private static final int CLIENTS = 3;
    private static final long STEP_US = 100_000;
    private static final Words KEYS = Words.of("KEYS", "*");

    private final World world;
    private final Exchanges exchanges;
    private final Dice dice;
    private final int[] acknowledged = new int[CLIENTS];

    ListingClients(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        List<BucketSettings> buckets = world.document().buckets();
        int number = buckets.stream().map(BucketSettings::name).toList().indexOf(World.LISTED_BUCKET);
        Key first = new Key(buckets.get(number).keyNumber(number), new byte[1]);
        this.world = world;
        this.exchanges = new Exchanges(world, first, excusedUntilUs, dice);
        this.dice = dice;
    }

    void begin() {
        Stream<Feature> needed = Stream.of(Feature.SLOT_AGREEMENT, Feature.LONG_PROGRAMS, Feature.EXTENDED_COMMANDS);
        if (needed.allMatch(world.healing()::has)) {
            IntStream.range(0, CLIENTS).forEach(this::goOn);
        }
    }

    void stop() {
        exchanges.stop();
    }

    private void goOn(int client) {
        exchanges.later(dice.between(0L, 400_000L), () -> act(client));
    }

    private void act(int client) {
        int next = acknowledged[client] + 1;
        int[] least = acknowledged.clone();
        boolean writes = dice.chance(900);
        boolean lists = !writes || dice.chance(100);
        List<Words> commands = new ArrayList<>();
        if (writes) {
            commands.add(Words.of("DEL", client + ":" + (next - 1)));
            commands.add(Words.of("SET", client + ":" + next, ""));
            least[client] = next;
        }
        if (lists) {
            commands.add(KEYS);
        }
        exchanges.send(commands, answers -> {
            acknowledged[client] = least[client];
            if (lists && !exchanges.isExcused()) {
                check((Answer.Array) answers.getLast(), least);
            }
            goOn(client);
        });
    }

    private void check(Answer.Array listing, int[] least) {
        int[] shown = new int[CLIENTS];
        for (Answer name : listing.elements()) {
            String[] parts = new String(((Answer.Bulk) name).bytes(), UTF_8).split(":", -1);
            int client = Integer.parseInt(parts[0]);
            Violation.unless(shown[client] == 0, "L13: a listing shows two keys of client %d", client);
            shown[client] = Integer.parseInt(parts[1]);
        }
        for (int client = 0; client < CLIENTS; client++) {
            Violation.unless(
                    shown[client] >= least[client] && shown[client] <= acknowledged[client] + 1,
                    "L13: a listing shows key %d of client %d, who had written %d",
                    shown[client],
                    client,
                    least[client]);
        }
    }

    void finish(Decided newest) {
        Row row = newest.rows().get(newest.ring().shardOf(exchanges.key().slot()));
        if (!exchanges.isExcused() && world.hasMajority(row)) {
            new Patience(world.schedule(), 120_000_000, () -> {})
                    .until("all listings are answered (L13)", STEP_US, exchanges::areAllAnswered);
        }
    }
}
