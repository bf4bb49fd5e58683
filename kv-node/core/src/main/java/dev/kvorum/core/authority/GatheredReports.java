package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Feature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets the leader put the reports of many nodes about a ring change into one log entry. Each entry costs every node
 * time in proportion to the shards, and the number of reports grows with the nodes. One gathered entry is under way at
 * a time, and the pause after it grows with the cluster, up to a second.
 */
final class GatheredReports {

    /** So few nodes cause few entries, and their moves would only wait for the leader's next tick. */
    private static final int SMALL_CLUSTER = 6;

    private static final int PAUSE_MS_PER_NODE = 8;
    private static final int MAX_PAUSE_MS = 1_000;

    private final Map<CommandId, Submission> held = new LinkedHashMap<>();
    private final List<CommandId> underWay = new ArrayList<>();
    private @Nullable CommandId entry;
    private long nextMs = Long.MIN_VALUE;

    /** Returns false if the command is to be proposed by itself. */
    boolean hold(Submission submission, AuthorityState state) {
        boolean isGathered = submission.command() instanceof Command.Report
                && submission.session() == 0
                && state.history().running() != null
                && state.featureLevel() >= Feature.GATHERED_REPORTS.level()
                && state.nodes().size() > SMALL_CLUSTER;
        if (isGathered && !underWay.contains(submission.id())) {
            held.put(submission.id(), submission);
        }
        return isGathered;
    }

    /** The entry to propose now; null if there is none. */
    @Nullable
    Submission due(long nowMs, long basis, AuthorityState state, RandomGenerator random) {
        // The new epochs would make a backup cut all shards again.
        if (held.isEmpty()
                || entry != null
                || nowMs < nextMs
                || state.jobs().cut().holdsMoves()) {
            return null;
        }
        List<Command.Report> reports = new ArrayList<>();
        int bytes = 0;
        for (Submission each : held.values()) {
            bytes += each.encode().length;
            if (reports.isEmpty() || bytes < Submission.MAX_BYTES / 2) {
                reports.add((Command.Report) each.command());
                underWay.add(each.id());
            }
        }
        underWay.forEach(held::remove);
        long nodes =
                state.nodes().values().stream().filter(NodeEntry::isCurrent).count();
        nextMs = nowMs + Math.min(MAX_PAUSE_MS, nodes * PAUSE_MS_PER_NODE);
        entry = CommandId.mint(random);
        return new Submission(entry, basis, 0, new Command.Reports(reports));
    }

    /** Called when a command is answered or was not appended. Returns the ids of the reports that it has carried. */
    List<CommandId> onEnded(@Nullable CommandId id) {
        if (entry == null || !entry.equals(id)) {
            return List.of();
        }
        List<CommandId> carried = List.copyOf(underWay);
        underWay.clear();
        entry = null;
        return carried;
    }

    /** Called when the leader changes. The nodes send their reports again. */
    void clear() {
        held.clear();
        underWay.clear();
        entry = null;
    }
}
