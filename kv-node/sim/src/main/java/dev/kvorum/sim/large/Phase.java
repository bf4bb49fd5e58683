package dev.kvorum.sim.large;

import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Costs.Account;
import dev.kvorum.sim.engine.Costs.Part;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * What one phase of a {@link LargeCluster} has cost.
 *
 * @param entries how many entries the authority's log has gained
 */
public record Phase(String name, long ms, long entries, int writes, int failedWrites, List<Cost> costs) {

    static final String HEAD = String.format(
            Locale.ROOT,
            "%-34s %10s %10s %10s %10s",
            "for each node and virtual second",
            "messages",
            "KB sent",
            "KB stored",
            "CPU ms");

    /** The costs of a node for each virtual second. Only the authority's writes count as stored. */
    public record Cost(String of, long messages, long bytes, long storedBytes, long nanos) {}

    /** The median node for each part, and the most that any node spends on the authority: its leader. */
    static List<Cost> costs(Costs costs, List<Integer> nodes, long ms) {
        return List.of(
                cost("lanes", accounts(costs, nodes, Part.LANES), nodes.size() / 2, ms),
                cost("membership", accounts(costs, nodes, Part.MEMBERSHIP), nodes.size() / 2, ms),
                cost("authority", accounts(costs, nodes, Part.AUTHORITY), nodes.size() / 2, ms),
                cost("authority, busiest node", accounts(costs, nodes, Part.AUTHORITY), nodes.size() - 1, ms));
    }

    List<String> lines() {
        String head = String.format(
                Locale.ROOT,
                "%s: %d s, %d log entries, %d of %d writes failed",
                name,
                ms / 1_000,
                entries,
                failedWrites,
                writes);
        return IntStream.rangeClosed(0, costs.size())
                .mapToObj(line -> line == 0 ? head : line(costs.get(line - 1)))
                .toList();
    }

    private static String line(Cost cost) {
        return String.format(
                Locale.ROOT,
                "  %-32s %10d %10s %10s %10s",
                cost.of,
                cost.messages,
                thousandths(cost.bytes),
                thousandths(cost.storedBytes),
                thousandths(cost.nanos / 1_000));
    }

    private static String thousandths(long amount) {
        return amount / 1_000 + "." + amount % 1_000 / 100;
    }

    private static List<Account> accounts(Costs costs, List<Integer> nodes, Part part) {
        return nodes.stream().map(node -> costs.of(node, part)).toList();
    }

    private static Cost cost(String of, List<Account> accounts, int rank, long ms) {
        ToLongFunction<ToLongFunction<Account>> ranked =
                figure -> accounts.stream().mapToLong(figure).sorted().toArray()[rank] * 1_000 / ms;
        return new Cost(
                of,
                ranked.applyAsLong(account -> account.messages),
                ranked.applyAsLong(account -> account.bytes),
                ranked.applyAsLong(account -> account.storedBytes),
                ranked.applyAsLong(account -> account.nanos));
    }
}
