package dev.kvorum.e2e.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.ListHistory;
import dev.kvorum.testkit.ListHistory.Append;
import dev.kvorum.testkit.ListHistory.Read;
import dev.kvorum.testkit.ListHistory.Step;
import dev.kvorum.testkit.ListHistory.Transaction;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads and appends to a few lists at a time, and records a {@link ListHistory}. New lists replace the long ones. */
final class Lists {

    private static final int IN_USE = 6;
    private static final int LENGTH = 24;

    /** Elements are padded, so that a list outgrows its key and gets pages. */
    private static final String PADDING = "0".repeat(600);

    /** Declares no key. */
    private static final String SCRIPT = """
            local replies = {}
            for i, line in ipairs(ARGV) do
              local words = {}
              for word in line:gmatch('%S+') do words[#words + 1] = word end
              replies[i] = redis.call(unpack(words))
            end
            return replies""";

    private final Queue<Transaction> history = new ConcurrentLinkedQueue<>();
    private final AtomicLong elements = new AtomicLong();

    boolean byCommand(RoamingClient client, SplittableRandom random) {
        List<Step> plan = plan(1, random);
        record(plan, () -> List.of(client.pipeline(commands(plan))));
        return true;
    }

    boolean byMulti(RoamingClient client, SplittableRandom random) {
        multi(client, plan(random.nextInt(2, 5), random));
        return true;
    }

    boolean byScript(RoamingClient client, SplittableRandom random) {
        List<Step> plan = plan(random.nextInt(2, 5), random);
        List<String> arguments = new ArrayList<>(List.of(SCRIPT, "0"));
        commands(plan).forEach(command -> arguments.add(String.join(" ", command)));
        record(plan, () -> client.call("EVAL", arguments).elements());
        return true;
    }

    /** Reads every list once more, so that a lost write shows. */
    void assertStrictlySerializable(RoamingClient client) {
        for (long first = 0; first < elements.get() / LENGTH + IN_USE; first += IN_USE) {
            multi(
                    client,
                    LongStream.range(first, first + IN_USE)
                            .<Step>mapToObj(number -> new Read("list:" + number, List.of()))
                            .toList());
        }
        List<Transaction> all = List.copyOf(history);
        assertThat(ListHistory.violation(all)).isEmpty();
        assertThat(ListHistory.violation(withStaleRead(all)))
                .as("the planted stale read")
                .isPresent();
        System.out.println("lists: " + all.size() + " transactions are strictly serializable, and not with one stale"
                + " read; "
                + all.stream().filter(one -> one.ended() == ListHistory.NEVER).count() + " had no answer");
    }

    private List<Step> plan(int steps, SplittableRandom random) {
        return Stream.generate(() -> "list:" + (elements.get() / LENGTH + random.nextInt(IN_USE)))
                .limit(steps)
                .<Step>map(key ->
                        random.nextBoolean() ? new Append(key, elements.incrementAndGet()) : new Read(key, List.of()))
                .toList();
    }

    private static List<List<String>> commands(List<Step> plan) {
        return plan.stream()
                .map(step -> step instanceof Append append
                        ? List.of("RPUSH", step.key(), PADDING + append.element())
                        : List.of("LRANGE", step.key(), "0", "-1"))
                .toList();
    }

    private void multi(RoamingClient client, List<Step> plan) {
        record(plan, () -> client.multi(commands(plan)).elements());
    }

    private void record(List<Step> plan, Supplier<List<Said>> request) {
        List<Step> steps = new ArrayList<>(plan);
        long begunNs = System.nanoTime();
        try {
            List<Said> replies = request.get();
            long endedNs = System.nanoTime();
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i) instanceof Read read) {
                    steps.set(i, new Read(read.key(), RoamingClient.numbers(replies.get(i))));
                }
            }
            history.add(new Transaction(begunNs, endedNs, steps));
        } catch (RoamingClient.Unavailable failure) {
            if (failure.mayBeApplied) {
                steps.removeIf(Read.class::isInstance);
                history.add(new Transaction(begunNs, ListHistory.NEVER, steps));
            }
            throw failure;
        }
    }

    /** Lets one read in the second half miss its last element, which had been acknowledged before it began. */
    private static List<Transaction> withStaleRead(List<Transaction> all) {
        for (int at = all.size() / 2; at < all.size(); at++) {
            Transaction reader = all.get(at);
            List<Step> steps = new ArrayList<>(reader.steps());
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i) instanceof Read(String key, List<Long> seen)
                        && !seen.isEmpty()
                        && wasAcknowledged(new Append(key, seen.getLast()), reader.begun(), all)) {
                    steps.set(i, new Read(key, seen.subList(0, seen.size() - 1)));
                    List<Transaction> planted = new ArrayList<>(all);
                    planted.set(at, new Transaction(reader.begun(), reader.ended(), steps));
                    return planted;
                }
            }
        }
        throw new AssertionError("no list was read after an append");
    }

    private static boolean wasAcknowledged(Append append, long beforeNs, List<Transaction> all) {
        return all.stream()
                .anyMatch(one -> one.ended() < beforeNs && one.steps().contains(append));
    }
}
