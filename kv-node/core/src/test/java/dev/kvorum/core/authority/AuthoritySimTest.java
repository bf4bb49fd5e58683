package dev.kvorum.core.authority;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.LawBook;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates several nodes that run the authority, under random faults. Each seed is one run; {@code -Dauthority.seed=S}
 * replays one.
 */
@Tag("slow")
class AuthoritySimTest {

    private static final long FIRST = Long.getLong("authority.seed", 0);
    private static final int SEEDS = Integer.getInteger("authority.seeds", FIRST == 0 ? 200 : 1);
    private static final int SEEDS_PER_BUG = 200;

    @Test
    void everyGroupKeepsItsPromisesAndComesToRest() {
        Map<String, Integer> census = new TreeMap<>();
        int answered = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Group group = new Group(seed);
            try {
                group.run();
            } catch (RuntimeException broken) {
                throw new AssertionError("replay with -Dtest=AuthoritySimTest -Dauthority.seed=" + seed, broken);
            }
            answered += group.answered();
            group.answers().forEach(answer -> census.merge(answer.getClass().getSimpleName(), 1, Integer::sum));
        }
        System.out.println("authority: " + SEEDS + " groups, " + answered + " answers; log: " + census);
        assertThat(answered).isGreaterThan(5 * SEEDS);
        assertThat(census).containsKeys("Registered", "SessionOpened", "Refused", "Done");
    }

    /**
     * Whether the run of some seed violates an invariant. The simulator's {@code CoreChecksTest} puts known bugs into a
     * copy of the code and calls this, to show that the checks find them.
     */
    static boolean findsABug() {
        for (long seed = 0; seed < SEEDS_PER_BUG; seed++) {
            try {
                new Group(seed).run();
            } catch (LawBook.Broken caught) {
                return true;
            }
        }
        return false;
    }
}
