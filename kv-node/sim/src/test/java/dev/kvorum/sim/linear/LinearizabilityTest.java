package dev.kvorum.sim.linear;

import static dev.kvorum.sim.linear.Access.add;
import static dev.kvorum.sim.linear.Access.is;
import static dev.kvorum.sim.linear.Access.isNot;
import static dev.kvorum.sim.linear.Access.mayExpire;
import static dev.kvorum.sim.linear.Access.put;
import static dev.kvorum.sim.linear.Call.answered;
import static dev.kvorum.sim.linear.Call.unknown;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    private static void assertOnlyTheLastIsWrong(Call... calls) {
        List<Call> history = List.of(calls);
        assertThat(Linearizability.violation(history.subList(0, calls.length - 1)))
                .isEmpty();
        assertThat(Linearizability.violation(history)).isPresent();
    }

    @Test
    void readMayBeOldOnlyUntilTheWriteIsAnswered() {
        assertOnlyTheLastIsWrong(
                answered(0, 5, put("a", "1")), answered(5, 6, is("a", null)), answered(6, 7, is("a", null)));
    }

    @Test
    void readsDoNotGoBackDuringAWrite() {
        assertOnlyTheLastIsWrong(
                answered(0, 9, put("a", "1")), answered(1, 2, is("a", "1")), answered(3, 4, is("a", null)));
    }

    @Test
    void onlyOneOfTwoSwapsSucceeds() {
        assertOnlyTheLastIsWrong(
                answered(0, 9, is("a", null), put("a", "1")), answered(0, 9, is("a", null), put("a", "2")));
    }

    @Test
    void failedConditionProvesAnUnknownWrite() {
        assertOnlyTheLastIsWrong(
                unknown(0, put("a", "1")), answered(1, 2, isNot("a", null)), answered(3, 4, is("a", null)));
    }

    @Test
    void unknownWriteMayComeLateButOnlyOnce() {
        assertOnlyTheLastIsWrong(
                unknown(0, put("a", "1")),
                answered(1, 2, put("a", "2")),
                answered(3, 4, is("a", "1")),
                answered(5, 6, put("a", "3")),
                answered(7, 8, is("a", "1")));
    }

    @Test
    void incrementCountsOnce() {
        assertOnlyTheLastIsWrong(
                unknown(0, add("n", 1)),
                unknown(0, add("n", 1)),
                answered(1, 2, add("n", 1), is("n", "2")),
                answered(3, 4, is("n", "3")),
                answered(5, 6, is("n", "4")));
    }

    @Test
    void expiredValueStaysAway() {
        assertOnlyTheLastIsWrong(
                answered(0, 1, put("a", "1"), mayExpire("a")),
                answered(2, 3, is("a", "1")),
                answered(4, 5, is("a", null)),
                answered(6, 7, is("a", "1")));
    }

    @Test
    void transactionIsAllOrNothing() {
        assertOnlyTheLastIsWrong(
                unknown(0, put("a", "1"), put("b", "1")), answered(1, 2, is("a", "1")), answered(3, 4, is("b", null)));
    }

    @Test
    void agreesWithTryingEveryOrder() {
        SplittableRandom random = new SplittableRandom(1);
        int sound = 0;
        for (int i = 0; i < 5_000; i++) {
            List<Call> history = new ArrayList<>();
            while (history.size() < 7) {
                long begun = random.nextInt(10);
                long ended = random.nextInt(3) == 0 ? Long.MAX_VALUE : begun + random.nextInt(6);
                history.add(
                        new Call(begun, ended, List.of(any(random), any(random)).subList(0, random.nextInt(1, 3))));
            }
            boolean expected = hasOrder(Content.EMPTY, history);
            assertThat(Linearizability.violation(history).isEmpty())
                    .as("%s", history)
                    .isEqualTo(expected);
            sound += expected ? 1 : 0;
        }
        assertThat(sound).isBetween(1_000, 4_000);
    }

    private static Access any(SplittableRandom random) {
        String key = random.nextInt(4) == 0 ? "b" : "a";
        String value = random.nextInt(3) == 0 ? null : Integer.toString(random.nextInt(3));
        return List.of(is(key, value), isNot(key, value), put(key, value), put(key, value), mayExpire(key))
                .get(random.nextInt(5));
    }

    private static boolean hasOrder(Content content, List<Call> left) {
        for (Call first : left) {
            Content after = content.after(first.accesses());
            List<Call> rest = new ArrayList<>(left);
            rest.remove(first);
            if (after != null
                    && rest.stream().allMatch(call -> call.ended() >= first.begun())
                    && hasOrder(after, rest)) {
                return true;
            }
        }
        return left.stream().noneMatch(Call::isAnswered);
    }

    @Test
    @Tag("slow")
    void findsOneStaleReadAtTheEndOfALongHistoryWithManyUnknownOutcomes() {
        SplittableRandom random = new SplittableRandom(2);
        List<Call> history = new ArrayList<>(List.of(answered(-9, -8, put("a", "first"))));
        String value = "first";
        for (int now = 0; now < 30_000; now++) {
            Access write = put("a", "v" + now);
            int kind = random.nextInt(4);
            List<Access> accesses = List.of(
                            List.of(write),
                            List.of(is("a", value), write),
                            List.of(is("a", value)),
                            List.of(isNot("a", null)))
                    .get(kind);
            boolean isAnswered = random.nextInt(30) > 0;
            history.add(
                    new Call(now - random.nextInt(8), isAnswered ? now + random.nextInt(8) : Long.MAX_VALUE, accesses));
            value = kind < 2 && (isAnswered || random.nextBoolean()) ? "v" + now : value;
        }
        history.add(answered(40_000, 40_001, is("a", "first")));

        assertThat(Linearizability.violation(history).orElseThrow())
                .startsWith("no order explains [a IS first] from 40000");
    }
}
