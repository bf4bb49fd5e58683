package dev.kvorum.core.feed;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.lane.WatchMessage.Flush;
import dev.kvorum.core.lane.WatchMessage.FlushToList;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.Question;
import dev.kvorum.core.lane.WatchMessage.ToLeader;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the questions of this node's doors to the homes, and answers each exactly once. Watches that wait at the same
 * bookmark share one poll, so a change crosses the network once for all of them.
 */
final class Questions {
    private static final int ANSWER_MS = 6_000;
    private static final int MAX_WAITING = 16_384;

    private record Open(long id, Question question, NodeId home, long endMs, List<Long> requestIds) {}

    private final LaneState here;
    private final BiConsumer<NodeId, WatchMessage> send;
    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final Map<Question, Open> shared = new HashMap<>();
    private int waiting;

    Questions(LaneState here, BiConsumer<NodeId, WatchMessage> send) {
        this.here = here;
        this.send = send;
    }

    void ask(long requestId, Question question) {
        NodeId home = homeOf(question);
        Open same = shared.get(question);
        if (home == null) {
            here.emit(new ReplicationEffect.LeaderAnswered(requestId, Unanswered.UNAVAILABLE));
        } else if (question instanceof CountReplicas count && mayHaveWrittenElsewhere(count)) {
            here.emit(new ReplicationEffect.LeaderAnswered(requestId, Unanswered.FORGOTTEN));
        } else if (waiting >= MAX_WAITING && !(question instanceof Flush || question instanceof FlushToList)) {
            here.emit(new ReplicationEffect.LeaderAnswered(requestId, Unanswered.OVERLOADED));
        } else if (same != null) {
            waiting++;
            same.requestIds.add(requestId);
        } else {
            waiting++;
            begin(requestId, question, home);
        }
    }

    /** While nodes are cut off there may be two homes, so the home's own word is not enough. */
    private boolean mayHaveWrittenElsewhere(CountReplicas question) {
        long sinceMs = here.homes.sinceMs(Watching.shardOf(here, question.slots()));
        return ReplicaCounts.isAfterWeakWrite(sinceMs, question, here.nowMs());
    }

    private void begin(long requestId, Question question, NodeId home) {
        boolean isHeld = (question instanceof Poll poll && poll.lag() == Lag.NONE)
                || (question instanceof WatchMessage.ReadLog read && read.lag() == Lag.NONE);
        long endMs = here.nowMs() + (isHeld ? Feed.HOLD_MS + 1_000 : ANSWER_MS);
        Open asked = new Open(here.nextId(), question, home, endMs, new ArrayList<>(List.of(requestId)));
        open.put(asked.id, asked);
        if (isHeld) {
            shared.put(question, asked);
        }
        send.accept(home, new ToLeader(asked.id, question));
    }

    void end(long id, Answer answer) {
        Open asked = open.remove(id);
        if (asked != null) {
            shared.remove(asked.question);
            waiting -= asked.requestIds.size();
            asked.requestIds.forEach(each -> here.emit(new ReplicationEffect.LeaderAnswered(each, answer)));
        }
    }

    /** Gives up the questions that are overdue, or whose shard has another home. */
    void look() {
        for (Open asked : List.copyOf(open.values())) {
            if (here.nowMs() >= asked.endMs || !asked.home.equals(homeOf(asked.question))) {
                end(asked.id, Unanswered.UNAVAILABLE);
            }
        }
    }

    private @Nullable NodeId homeOf(Question question) {
        if (question instanceof WatchMessage.ReadView read) {
            NodeId holder = read.part().holder();
            return here.serves() && here.hasRing() && here.isLive(holder) ? holder : null;
        }
        int shard = Watching.shardOf(here, question.slots());
        return shard >= 0 && here.serves() && here.table().has(Feature.LEADERS) ? here.home(shard) : null;
    }
}
