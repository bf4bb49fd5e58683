package dev.kvorum.sim.linear;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether calls can be put into one order that respects real time and explains every answer. All keys are
 * absent at first. Keys that no call connects are checked apart.
 *
 * <p>The time grows linearly with the length of a history, but doubles with each unconditional write that is open on
 * the same keys at once. So keep to about ten clients for a key, and write each value only once.
 */
public final class Linearizability {
    private static final String UNSEEN = "(a value that nobody saw)";

    private Linearizability() {}

    /** Describes the first answer that no order explains; empty if the history is linearizable. */
    public static Optional<String> violation(Collection<Call> history) {
        return connected(history).stream()
                .flatMap(calls -> violationOfBlurred(blurred(calls)).stream())
                .findFirst();
    }

    private static Collection<List<Call>> connected(Collection<Call> history) {
        TreeMap<String, String> groupOf = new TreeMap<>();
        for (Call call : history) {
            String group = groupOf.computeIfAbsent(call.accesses().getFirst().key(), key -> key);
            for (Access access : call.accesses()) {
                String other = groupOf.computeIfAbsent(access.key(), key -> group);
                if (!other.equals(group)) {
                    groupOf.replaceAll((key, its) -> its.equals(other) ? group : its);
                }
            }
        }
        TreeMap<String, List<Call>> groups = new TreeMap<>();
        for (Call call : history) {
            String key = call.accesses().getFirst().key();
            groups.computeIfAbsent(groupOf.getOrDefault(key, key), none -> new ArrayList<>())
                    .add(call);
        }
        return groups.values();
    }

    /** Makes all values equal that no test names. Most writes with an unknown outcome are then interchangeable. */
    private static List<Call> blurred(List<Call> calls) {
        Set<Access> named = new HashSet<>();
        Set<String> counters = new HashSet<>();
        calls.stream().flatMap(call -> call.accesses().stream()).forEach(access -> {
            if (access.isTest()) {
                named.add(Access.put(access.key(), access.value()));
            } else if (access.kind() == Access.Kind.ADD) {
                counters.add(access.key());
            }
        });
        List<Call> blurred = new ArrayList<>();
        for (Call call : calls) {
            List<Access> accesses = new ArrayList<>(call.accesses());
            accesses.replaceAll(
                    access -> setsValue(access) && !named.contains(access) && !counters.contains(access.key())
                            ? Access.put(access.key(), UNSEEN)
                            : access);
            blurred.add(new Call(call.begun(), call.ended(), accesses));
        }
        return blurred;
    }

    private static boolean setsValue(Access access) {
        return access.kind() == Access.Kind.PUT && access.value() != null;
    }

    /** Most histories are explained without the unanswered writes that nobody saw, which is much quicker. */
    private static Optional<String> violationOfBlurred(List<Call> calls) {
        List<Call> likely = calls.stream()
                .filter(call -> call.isAnswered() || !isUnseen(call))
                .toList();
        return search(likely).flatMap(unexplained -> search(calls));
    }

    private static boolean isUnseen(Call call) {
        List<Access> puts =
                call.accesses().stream().filter(Linearizability::setsValue).toList();
        return !puts.isEmpty() && puts.stream().allMatch(put -> UNSEEN.equals(put.value()));
    }

    private static Optional<String> search(List<Call> calls) {
        Orders orders = new Orders();
        for (Call call :
                calls.stream().sorted(Comparator.comparingLong(Call::begun)).toList()) {
            Optional<String> violation = orders.endAllBefore(call.begun());
            if (violation.isPresent()) {
                return violation;
            }
            orders.begin(call);
        }
        return orders.endAllBefore(Long.MAX_VALUE);
    }
}
