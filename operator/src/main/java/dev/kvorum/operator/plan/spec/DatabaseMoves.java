package dev.kvorum.operator.plan.spec;

import static dev.kvorum.crds.spec.Bucket.DEFAULT;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where the spec would lead the Redis clients of a database to another bucket, and refuses to put an empty bucket
 * in the place of one that has keys.
 */
public final class DatabaseMoves {

    private static final int DATABASES = 16;

    private record Move(int database, String from, String to) {}

    private DatabaseMoves() {}

    /** The buckets of which {@link #finding} must know whether they are empty. Usually there is none. */
    public static Set<String> inQuestion(Observed seen) {
        return moves(seen).stream()
                .flatMap(move -> Stream.of(move.from, move.to))
                .filter(HeldBuckets.of(seen)::containsKey)
                .collect(Collectors.toSet());
    }

    /** Why no database number may change now; empty if they may. */
    public static Optional<Finding> finding(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        Optional<String> former = formerRefusal(seen);
        if (held.isEmpty()) {
            return former.map(DatabaseMoves::refused);
        }
        Optional<Set<String>> known = seen.advice().emptyBuckets();
        Set<String> empty = known.orElse(Set.of());
        List<Move> moves =
                moves(seen).stream().filter(move -> !empty.contains(move.from)).toList();
        return moves.stream()
                .filter(move -> !held.containsKey(move.to)
                        || empty.contains(move.to)
                        || former.equals(Optional.of(refusal(move))))
                .findFirst()
                .map(move -> refused(refusal(move)))
                .or(() -> moves.stream()
                        .filter(_ -> known.isEmpty())
                        .findFirst()
                        .map(move -> new Finding(
                                ConditionType.UPDATE_AVAILABLE,
                                Reason.BUCKETS_WAIT,
                                "database " + move.database + " moves to the bucket " + move.to
                                        + " once the nodes have confirmed that this hides no keys")));
    }

    /**
     * A refusal lasts as long as the spec asks for its move. Otherwise the first copied key would move the clients. It
     * is the first of the condition's messages.
     */
    private static Optional<String> formerRefusal(Observed seen) {
        return Optional.ofNullable(seen.status()).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition -> condition.reason().equals(Reason.KEYS_ELSEWHERE.word()))
                .map(condition -> condition.message().split(";", 2)[0])
                .findFirst();
    }

    private static Finding refused(String why) {
        return new Finding(ConditionType.UPDATE_AVAILABLE, Reason.KEYS_ELSEWHERE, why);
    }

    private static String refusal(Move move) {
        return "Redis clients stay in the bucket " + move.from + ", because giving database " + move.database + " to "
                + move.to + " would hide their keys. Revert the change, copy the keys to " + move.to
                + " with `kvorum import`, and then make the change again";
    }

    private static List<Move> moves(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        List<Bucket> asked = Founding.buckets(seen.spec(), held.values());
        var next = new TreeMap<>(held);
        next.replaceAll((_, bucket) -> bucket.yieldingTo(asked));
        asked.forEach(bucket -> next.put(bucket.name(), bucket));
        boolean isOpen = ClientPolicy.of(seen).anonymous();
        var moves = new ArrayList<Move>();
        for (int number = 0; number < DATABASES; number++) {
            if (isOpen) {
                move(number, ofAnonymous(number, held), ofAnonymous(number, next))
                        .ifPresent(moves::add);
            }
            // A user's database 0 is its default bucket.
            if (number > 0) {
                move(number, numbered(number, held.values()), numbered(number, next.values()))
                        .ifPresent(moves::add);
            }
        }
        return moves;
    }

    private static Optional<Move> move(int database, Optional<Bucket> before, Optional<Bucket> after) {
        return before.flatMap(from -> after.map(to -> new Move(database, from.name(), to.name())))
                .filter(move -> !move.from.equals(move.to));
    }

    /** If anonymous clients begin in a Redis, that has all their databases. */
    private static Optional<Bucket> ofAnonymous(int database, Map<String, Bucket> buckets) {
        return first(buckets)
                .filter(bucket -> database == 0 || bucket.hasDatabases())
                .or(() -> numbered(database, buckets.values()));
    }

    /** The bucket in which anonymous Redis clients begin. */
    static Optional<Bucket> first(Map<String, Bucket> buckets) {
        return numbered(0, buckets.values()).or(() -> Optional.ofNullable(buckets.get(DEFAULT)));
    }

    private static Optional<Bucket> numbered(int database, Collection<Bucket> buckets) {
        return buckets.stream()
                .filter(bucket -> Integer.valueOf(database).equals(bucket.database()))
                .findFirst();
    }
}
