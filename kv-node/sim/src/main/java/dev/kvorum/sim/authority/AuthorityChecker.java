package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the authority. When the first node applies a committed command, {@link StateLaws} and {@link VolumeLaws} check
 * the result, and every other node must get the same result. Clients must get the answers that follow from the log, in
 * real-time order. A node may only use a state that is durable on its own disk.
 */
final class AuthorityChecker {

    /** An answer that a client got, and the index of its command in the log. */
    private record Told(long index, CommandResult answer) {}

    /** Comparing whole states is slow, and a difference would last. So it is done only at every so many entries. */
    private static final int COMPARED_EVERY = 16;

    final List<Consumer<Agreed>> listeners = new ArrayList<>();
    private final LogLaws log = new LogLaws();
    private final StateLaws states = new StateLaws();
    private final VolumeLaws volumes;
    private final TreeMap<Long, Agreed> agreed = new TreeMap<>();
    private final TreeMap<Long, Long> begunAbove = new TreeMap<>();
    private final TreeMap<Long, Told> told = new TreeMap<>();
    private long highestAnswered;
    private int remembered;

    AuthorityChecker(String clusterId) {
        volumes = new VolumeLaws(clusterId);
    }

    LogLaws log() {
        return log;
    }

    /** How many commands of clients were answered. */
    int answers() {
        return told.size();
    }

    /**
     * How many committed commands were of a kind whose answer the authority keeps, so that a retry gets the same
     * answer.
     */
    int remembered() {
        return remembered;
    }

    boolean isGivenUp(VolumeId volume) {
        return volumes.isGivenUp(volume);
    }

    /** The newest state of the authority that any node has applied. */
    AuthorityState latest() {
        return agreed.isEmpty()
                ? AuthorityState.EMPTY
                : agreed.lastEntry().getValue().after();
    }

    long highestAnswered() {
        return highestAnswered;
    }

    private AuthorityState stateAt(long index) {
        Map.Entry<Long, Agreed> last = agreed.floorEntry(index);
        return last == null ? AuthorityState.EMPTY : last.getValue().after();
    }

    // ---- states

    void onStart(String node, Volume volume) {
        AuthorityState right = stateAt(volume.state.index());
        law(
                volume.state.read().state().equals(right),
                "I11: %s stored another state at %s than was agreed",
                node,
                volume.state.index());
    }

    /** Called when a node has applied a committed command. */
    void onApplied(String node, long index, Submission entry, CommandResult answer, AuthorityState after) {
        Agreed known = agreed.get(index);
        if (known == null) {
            Agreed next = new Agreed(index, latest(), entry, answer, after);
            law(agreed.isEmpty() || index > agreed.lastKey(), "I11: %s applies entry %s late", node, index);
            agreed.put(index, next);
            remembered += entry.command().isRemembered() ? 1 : 0;
            states.check(next);
            volumes.check(next);
            listeners.forEach(listener -> listener.accept(next));
        } else {
            law(known.entry().equals(entry), "I11: %s applies another entry at %s: %s", node, index, entry);
            boolean isSame = known.answer().equals(answer)
                    && (index % COMPARED_EVERY != 0 || known.after().equals(after));
            law(isSame, "I11: %s has another state at %s", node, index);
        }
    }

    void onInstalled(String node, long index, AuthorityState state) {
        law(stateAt(index).equals(state), "I11: %s took another state at %s than was agreed", node, index);
    }

    /**
     * Checks a state by which a node begins to route reads and writes.
     *
     * @param stored what the node's authority takes to be on its disk
     * @param durableIndex how far the log is really applied there
     */
    void onRing(String node, AuthorityState adopted, StateForm.Snapshot stored, long durableIndex) {
        boolean isStored = stored.state().isFounded()
                ? adopted.equals(stored.state())
                : adopted.epoch() == 1 && adopted.session().number() == 0;
        law(
                isStored && stored.index() <= durableIndex,
                "%s acts on a ring of epoch %s that is not durable there",
                node,
                adopted.epoch());
    }

    /**
     * Checks a node's report that it has passed the barriers of some shards. {@code settledEpoch} is the newest epoch
     * for which that is really true, so the report must not name a higher one.
     */
    void onReport(String node, Command.BarrierPassed report, long settledEpoch) {
        report.shards()
                .forEach(shard -> law(
                        shard.epoch() <= settledEpoch, "%s reports %s and has settled %s", node, shard, settledEpoch));
    }

    // ---- clients

    /**
     * Called when a client sends a command. Records the highest log index that was answered so far, because the new
     * command must take effect after it.
     */
    void onBegin(long ticket) {
        begunAbove.put(ticket, highestAnswered);
    }

    /**
     * Checks an answer to a client, and returns whether it is the first answer to this command. A retry must get the
     * same answer as the first attempt, as long as the authority still keeps that answer.
     */
    boolean onAnswered(long ticket, long index, CommandResult answer) {
        if (index == 0 && answer instanceof CommandResult.Refused) {
            // The leader refuses to retire a node that Raft still counts as a voter without asking the log.
            return false;
        }
        boolean isForgotten = answer instanceof CommandResult.Refused(RefusalCode code, String ignored)
                && code == RefusalCode.TOO_LATE;
        Told now = new Told(index, answer);
        Told before = told.putIfAbsent(ticket, now);
        if (before != null) {
            Agreed first = agreed.get(before.index());
            boolean isKept = first != null && first.entry().command().isRemembered() && !isForgotten;
            law(!isKept || before.equals(now), "I10: ticket %s was answered %s, and then %s", ticket, before, now);
            return false;
        }
        Agreed place = agreed.get(index);
        CommandResult right = isForgotten ? answer : place == null ? null : place.answer();
        law(place != null, "I10: ticket %s was answered before anybody applied %s", ticket, index);
        law(answer.equals(right), "I10: ticket %s was answered %s, the log says %s", ticket, answer, right);
        boolean isLater = index > begunAbove.getOrDefault(ticket, 0L);
        law(isLater, "I10: ticket %s took effect at %s, which was over when it began", ticket, index);
        highestAnswered = Math.max(highestAnswered, index);
        return true;
    }

    static void law(boolean holds, String broken, @Nullable Object... arguments) {
        Violation.unless(holds, broken, arguments);
    }
}
