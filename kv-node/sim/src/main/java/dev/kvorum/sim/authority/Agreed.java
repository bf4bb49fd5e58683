package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.AuthorityState;

/** A command that the authority has committed, its answer, and the state before and after it. */
public record Agreed(long index, AuthorityState before, Submission entry, CommandResult answer, AuthorityState after) {

    boolean isRefused() {
        return answer instanceof CommandResult.Refused;
    }

    /** Whether two states of the authority are equal, apart from the answers that they keep for retried commands. */
    static boolean isSame(AuthorityState one, AuthorityState other) {
        return one.epoch() == other.epoch()
                && one.weakestWrite() == other.weakestWrite()
                && one.featureLevel() == other.featureLevel()
                && one.charter().equals(other.charter())
                && one.session().equals(other.session())
                && one.voters().equals(other.voters())
                && one.nodes().equals(other.nodes())
                && one.buckets().equals(other.buckets())
                && one.settings().equals(other.settings())
                && one.users().equals(other.users())
                && one.shards().equals(other.shards());
    }
}
