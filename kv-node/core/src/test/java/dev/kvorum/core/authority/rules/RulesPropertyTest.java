package dev.kvorum.core.authority.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.authority.state.StoredState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applies random logs of commands to the authority's state, and checks its invariants. {@code -Dauthority.seed=S}
 * replays one log.
 */
@Tag("slow")
class RulesPropertyTest {

    private static final long FIRST = Long.getLong("authority.seed", 0);
    private static final int SEEDS = Integer.getInteger("authority.seeds", FIRST == 0 ? 400 : 1);
    private static final int SEEDS_PER_BUG = 500;

    @Test
    void everyLogKeepsTheLaws() {
        Map<String, Integer> answers = new TreeMap<>();
        int entries = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            entries += tell(seed, answers);
        }
        System.out.println("authority: " + SEEDS + " logs, " + entries + " entries; " + answers);
        // The random logs must provoke every refusal but these. TOO_LATE needs a longer log than these, and
        // CHANGE_RUNNING needs a running ring change, which RingChangesTest covers. AccountsTest covers those of users,
        // SafeLossTest covers NOT_SAFE, and JobRunnerTest TOO_MANY_JOBS.
        var elsewhere = EnumSet.range(RefusalCode.TOO_LATE, RefusalCode.TOO_MANY_JOBS);
        for (RefusalCode code : EnumSet.complementOf(elsewhere)) {
            boolean met = answers.containsKey(code.name()) || SEEDS < 400;
            assertThat(met).as("some log meets %s", code).isTrue();
        }
    }

    /**
     * Whether the random log of some seed violates an invariant. The simulator's {@code CoreChecksTest} puts known bugs
     * into a copy of the code and calls this, to show that the checks find them.
     *
     * @param firstSeed where to begin; the seeds before it are tried last
     */
    static boolean findsABug(long firstSeed) {
        for (long tried = 0; tried < SEEDS_PER_BUG; tried++) {
            try {
                tell((firstSeed + tried) % SEEDS_PER_BUG, new TreeMap<>());
            } catch (LawBook.Broken caught) {
                return true;
            }
        }
        return false;
    }

    @Test
    void equalLogsGiveEqualStatesAlsoThroughSnapshotsAtAnyPlace() {
        for (long seed = 0; seed < 150; seed++) {
            List<Submission> log = log(seed);
            Rules rules = Rules.standard();
            AuthorityState straight = AuthorityState.EMPTY;
            AuthorityState stored = AuthorityState.EMPTY;
            StoredState disk = StoredState.EMPTY;
            for (int i = 0; i < log.size(); i++) {
                straight = rules.apply(
                                straight, i + 1, Submission.decode(log.get(i).encode()))
                        .state();
                AuthorityState before = stored;
                stored = rules.apply(stored, i + 1, log.get(i)).state();
                StateForm.Snapshot snapshot = new StateForm.Snapshot(i + 1, 1, stored);
                disk = disk.with(StoreBatch.decode(
                        StateForm.batch(disk, before, snapshot).encode()));
                stored = i % 2 == 0
                        ? disk.read().state()
                        : StateForm.decode(StateForm.encode(snapshot)).state();
                assertThat(stored).as("seed %d, entry %d", seed, i).isEqualTo(straight);
                assertThat(disk.index()).isEqualTo(i + 1);
            }
        }
    }

    @Test
    void retriesInAnyOrderChangeNothingAndGetTheFirstAnswer() {
        for (long seed = 0; seed < 150; seed++) {
            List<Submission> log = log(seed);
            Rules rules = Rules.standard();
            Story order = new Story(seed + 1_000_000);
            AuthorityState state = AuthorityState.EMPTY;
            Map<CommandId, CommandResult> first = new HashMap<>();
            long index = 0;
            for (int i = 0; i < log.size(); i++) {
                Rules.Applied applied = rules.apply(state, ++index, log.get(i));
                state = applied.state();
                first.putIfAbsent(log.get(i).id(), applied.answer());
                Submission again = log.get(order.random().nextInt(i + 1));
                if (again.command().isRemembered()) {
                    Rules.Applied repeated = rules.apply(state, ++index, again);
                    assertThat(repeated.state())
                            .as("seed %d, entry %d", seed, i)
                            .isEqualTo(state);
                    assertThat(repeated.answer()).isEqualTo(first.get(again.id()));
                }
            }
        }
    }

    private static List<Submission> log(long seed) {
        Story story = new Story(seed);
        List<Submission> log = new ArrayList<>();
        AuthorityState state = AuthorityState.EMPTY;
        for (int i = 0; i < 80; i++) {
            Submission entry = i == 0 ? story.founding() : story.next(state, i);
            log.add(entry);
            state = Rules.standard().apply(state, i + 1, entry).state();
        }
        return log;
    }

    /**
     * Applies a random log and checks each entry. Then forces a recovery from an earlier index, as if the log's tail
     * had been lost with a majority of the Raft voters. Returns roughly the number of entries.
     */
    private static int tell(long seed, Map<String, Integer> answers) {
        Story story = new Story(seed);
        boolean isLong = seed % 50 == 7;
        Log log = new Log(new LawBook(), answers);
        log.add(story.early());
        log.add(story.founding());
        int entries = isLong ? 3_500 : story.random().nextInt(20, 200);
        int lostAt = story.random().nextInt(entries);
        Log survivor = log.fork();
        for (int i = 0; i < entries; i++) {
            if (i == lostAt) {
                survivor = log.fork();
            }
            log.add(story.next(log.state, log.index));
        }
        Command recovery = story.recovery(survivor.state);
        CommandResult recovered = survivor.add(new Submission(new CommandId(seed, -1), survivor.index, 0, recovery));
        for (int i = 0; i < 30 && !(recovered instanceof CommandResult.Refused); i++) {
            survivor.add(story.next(survivor.state, survivor.index));
        }
        return entries + 32;
    }

    /** A log that applies each added command at once, and has {@link LawBook} check the invariants after it. */
    private static final class Log {
        private final LawBook laws;
        private final Map<String, Integer> answers;
        private AuthorityState state = AuthorityState.EMPTY;
        private long index;

        Log(LawBook laws, Map<String, Integer> answers) {
            this.laws = laws;
            this.answers = answers;
        }

        Log fork() {
            Log other = new Log(laws.fork(), answers);
            other.state = state;
            other.index = index;
            return other;
        }

        CommandResult add(Submission entry) {
            Rules.Applied applied = Rules.standard().apply(state, ++index, entry);
            String kind = applied.answer() instanceof CommandResult.Refused refused
                    ? refused.code().name()
                    : applied.answer().getClass().getSimpleName();
            answers.merge(kind, 1, Integer::sum);
            laws.check(state, entry, applied.answer(), applied.state());
            state = applied.state();
            return applied.answer();
        }
    }
}
