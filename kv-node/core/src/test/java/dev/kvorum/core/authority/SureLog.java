package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityInput.Agreed;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.LawBook;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fault-free replacement for the Raft log. It applies each entry at once, records the resulting state and answer, and
 * has {@link LawBook} check the invariants.
 */
final class SureLog {

    private final Rules rules = Rules.standard();
    private final LawBook laws = new LawBook();
    private final List<Agreed> entries = new ArrayList<>();
    private final List<AuthorityState> states = new ArrayList<>(List.of(AuthorityState.EMPTY));
    private final List<CommandResult> answers = new ArrayList<>();

    long size() {
        return entries.size();
    }

    AuthorityState latest() {
        return states.getLast();
    }

    AuthorityState stateAt(long index) {
        return states.get((int) index);
    }

    CommandResult answerAt(long index) {
        return answers.get((int) index - 1);
    }

    List<CommandResult> answers() {
        return answers;
    }

    /** The entries above {@code applied} up to {@code index}. */
    List<Agreed> between(long applied, long index) {
        return entries.subList((int) applied, (int) index);
    }

    void append(long term, @Nullable Submission submission) {
        long index = size() + 1;
        entries.add(new Agreed(index, term, submission));
        AuthorityState before = latest();
        if (submission == null) {
            states.add(before);
            answers.add(new CommandResult.Done(0));
            return;
        }
        Rules.Applied applied = rules.apply(before, index, submission);
        laws.check(before, submission, applied.answer(), applied.state());
        states.add(applied.state());
        answers.add(applied.answer());
    }
}
