package dev.kvorum.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether transactions that read lists and append unique numbers to them are strictly serializable. As in
 * Jepsen's Elle, the longest read of a list shows the order of its appends, and so which transaction must precede
 * which. The transactions are then replayed in such an order, and each read must get what its client got.
 */
public final class ListHistory {

    /** The end of a transaction with an unknown outcome, which may take effect at any later time or never. */
    public static final long NEVER = Long.MAX_VALUE;

    public sealed interface Step {
        String key();
    }

    public record Append(String key, long element) implements Step {}

    public record Read(String key, List<Long> elements) implements Step {}

    /** One that was refused does not belong in a history. One without an answer has only its appends. */
    public record Transaction(long begun, long ended, List<Step> steps) {}

    /** A transaction, or without steps a moment at which one ended. */
    private static final class Vertex {
        final List<Step> steps;
        final Set<Vertex> earlier = new HashSet<>();
        final List<Vertex> later = new ArrayList<>();

        Vertex(List<Step> steps) {
            this.steps = steps;
        }

        void precede(Vertex other) {
            if (!equals(other) && other.earlier.add(this)) {
                later.add(other);
            }
        }
    }

    private final List<Vertex> vertices = new ArrayList<>();
    private final Map<String, List<Long>> longest = new HashMap<>();
    private final Map<String, Map<Append, Vertex>> writers = new HashMap<>();

    private ListHistory() {}

    /** Describes one violation; empty if there is none. All lists are empty at first. */
    public static Optional<String> violation(List<Transaction> history) {
        ListHistory graph = new ListHistory();
        history.forEach(graph::noteReads);
        graph.orderByTime(history.stream().filter(graph::tookEffect).toList());
        graph.vertices.forEach(graph::orderByLists);
        return graph.replay().or(graph::cycle);
    }

    private void noteReads(Transaction transaction) {
        for (Step step : transaction.steps) {
            if (step instanceof Read read) {
                longest.merge(read.key, read.elements, (one, other) -> one.size() < other.size() ? other : one);
            }
        }
    }

    private boolean tookEffect(Transaction transaction) {
        return transaction.ended != NEVER
                || transaction.steps.stream()
                        .anyMatch(step -> step instanceof Append append && position(append) < Integer.MAX_VALUE);
    }

    /** An element that nobody has read comes after all that somebody has. */
    private int position(Append append) {
        int index = longest.getOrDefault(append.key, List.of()).indexOf(append.element);
        return index < 0 ? Integer.MAX_VALUE : index;
    }

    /** A chain of moments stands in for the edges between all pairs of transactions that do not overlap. */
    private void orderByTime(List<Transaction> transactions) {
        TreeMap<Long, Vertex> moments = new TreeMap<>();
        moments.put(Long.MIN_VALUE, add(List.of()));
        transactions.stream().map(Transaction::ended).sorted().distinct().forEachOrdered(ended -> {
            Vertex moment = add(List.of());
            moments.lastEntry().getValue().precede(moment);
            moments.put(ended, moment);
        });
        for (Transaction transaction : transactions) {
            Vertex vertex = add(transaction.steps);
            moments.lowerEntry(transaction.begun).getValue().precede(vertex);
            vertex.precede(moments.floorEntry(transaction.ended).getValue());
        }
    }

    private Vertex add(List<Step> steps) {
        Vertex vertex = new Vertex(steps);
        vertices.add(vertex);
        for (Step step : steps) {
            if (step instanceof Append append) {
                writers.computeIfAbsent(append.key, _ -> new HashMap<>()).put(append, vertex);
            }
        }
        return vertex;
    }

    /** Each step follows the writers of the elements that it has found, and a read precedes all other writers. */
    private void orderByLists(Vertex vertex) {
        for (Step step : vertex.steps) {
            int found = switch (step) {
                case Append append -> position(append);
                case Read read -> read.elements.size();
            };
            writers.getOrDefault(step.key(), Map.of()).forEach((append, writer) -> {
                if (position(append) < found) {
                    writer.precede(vertex);
                } else if (step instanceof Read) {
                    vertex.precede(writer);
                }
            });
        }
    }

    /** Removes the edges of all that it replays, so only cycles and what follows them keep any. */
    private Optional<String> replay() {
        Map<String, List<Long>> lists = new HashMap<>();
        ArrayDeque<Vertex> ready = new ArrayDeque<>(List.of(vertices.getFirst()));
        while (!ready.isEmpty()) {
            Vertex vertex = ready.remove();
            for (Step step : vertex.steps) {
                List<Long> list = lists.computeIfAbsent(step.key(), _ -> new ArrayList<>());
                if (step instanceof Append append) {
                    list.add(append.element);
                } else if (!step.equals(new Read(step.key(), list))) {
                    return Optional.of(step + " should have found " + list);
                }
            }
            for (Vertex next : vertex.later) {
                next.earlier.remove(vertex);
                if (next.earlier.isEmpty()) {
                    ready.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> cycle() {
        return vertices.stream()
                .filter(vertex -> !vertex.earlier.isEmpty())
                .findFirst()
                .map(ListHistory::cycleBefore);
    }

    private static String cycleBefore(Vertex start) {
        List<Vertex> path = new ArrayList<>();
        Vertex at = start;
        while (!path.contains(at)) {
            path.add(at);
            at = at.earlier.iterator().next();
        }
        return "each must follow the next, and the last the first: "
                + path.stream()
                        .skip(path.indexOf(at))
                        .map(vertex -> vertex.steps)
                        .filter(steps -> !steps.isEmpty())
                        .toList();
    }
}
