package dev.kvorum.e2e.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk.Said;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transfers among 1,000 accounts without hash tags, and audits of their sum. Balances may be negative. */
public final class Accounts {

    private static final int COUNT = 1_000;
    private static final int BUSY = 4;
    private static final long OPENING = 1_000;

    static final List<String> KEYS =
            IntStream.range(0, COUNT).mapToObj(number -> "account:" + number).toList();

    /** The receiver is not declared. */
    private static final String TRANSFER = """
            local from, to = redis.call('GET', KEYS[1]), redis.call('GET', ARGV[1])
            return redis.call('MSET', KEYS[1], from - ARGV[2], ARGV[1], to + ARGV[2])""";

    private static final String AUDIT = """
            local balances = {}
            for i = 1, tonumber(ARGV[1]) do balances[i] = redis.call('GET', 'account:' .. (i - 1)) end
            return balances""";

    private record Transfer(String from, String to, long amount) {

        /** Half of all choices fall on a few accounts, so that transfers conflict. */
        static Transfer any(SplittableRandom random) {
            List<String> keys = Stream.generate(() -> KEYS.get(random.nextInt(random.nextBoolean() ? BUSY : COUNT)))
                    .distinct()
                    .limit(2)
                    .toList();
            return new Transfer(keys.getFirst(), keys.getLast(), random.nextLong(1, OPENING));
        }
    }

    private Accounts() {}

    /** Safe to repeat. */
    public static void open(RoamingClient client) {
        client.call(
                "MSETNX",
                KEYS.stream()
                        .flatMap(key -> Stream.of(key, Long.toString(OPENING)))
                        .toList());
    }

    public static boolean transferByMulti(RoamingClient client, SplittableRandom random) {
        Transfer transfer = Transfer.any(random);
        String amount = Long.toString(transfer.amount);
        Said reply =
                client.multi(List.of(List.of("DECRBY", transfer.from, amount), List.of("INCRBY", transfer.to, amount)));
        assertThat(RoamingClient.numbers(reply)).hasSize(2);
        return true;
    }

    public static boolean transferByWatch(RoamingClient client, SplittableRandom random) {
        Transfer transfer = Transfer.any(random);
        client.call("WATCH", transfer.from, transfer.to);
        List<Long> before = RoamingClient.numbers(client.call("MGET", transfer.from, transfer.to));
        return !RoamingClient.isNull(client.multi(List.of(
                List.of("SET", transfer.from, Long.toString(before.getFirst() - transfer.amount)),
                List.of("SET", transfer.to, Long.toString(before.getLast() + transfer.amount)))));
    }

    public static boolean transferByScript(RoamingClient client, SplittableRandom random) {
        Transfer transfer = Transfer.any(random);
        client.call("EVAL", TRANSFER, "1", transfer.from, transfer.to, Long.toString(transfer.amount));
        return true;
    }

    public static boolean auditInAnyWay(RoamingClient client, SplittableRandom random) {
        switch (random.nextInt(3)) {
            case 0 -> audit(client);
            case 1 -> checked("a script", client.call("EVAL", AUDIT, "0", Integer.toString(COUNT)));
            default ->
                checked(
                        "MULTI",
                        client.multi(
                                KEYS.stream().map(key -> List.of("GET", key)).toList()));
        }
        return true;
    }

    /** Checks the sum, and returns the balances. */
    public static List<Long> audit(RoamingClient client) {
        return checked("MGET", client.call("MGET", KEYS));
    }

    private static List<Long> checked(String reader, Said reply) {
        List<Long> balances = RoamingClient.numbers(reply);
        assertThat(balances.stream().mapToLong(Long::longValue).sum())
                .as("the sum that %s has read", reader)
                .isEqualTo(COUNT * OPENING);
        return balances;
    }
}
