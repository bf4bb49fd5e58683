package dev.kvorum.core.node.wait;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.lane.WatchMessage.Counted;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.redis.table.WaitOptions;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * One {@code WAIT} or {@code WAITAOF}. Its count is that of the shard in which the fewest live replicas are known to
 * hold the connection's writes. The connection must not write until it has ended.
 */
public final class Wait {

    private static final int MAX_QUESTIONS = 16;

    private static final class Part {

        /** The most replicas that the home has counted, itself included. */
        int counted;

        boolean isAsked;
    }

    private final Unconfirmed writes;
    private final WaitOptions options;
    private final IntUnaryOperator liveReplicas;
    private final Map<SlotRange, Part> parts = new LinkedHashMap<>();
    private Ring ring;
    private int questions;

    /** @param liveReplicas of a shard, as the client's node sees them */
    public Wait(OwnWrites writes, WaitOptions options, Ring ring, IntUnaryOperator liveReplicas) {
        this.writes = writes.at(options.durability());
        this.options = options;
        this.liveReplicas = liveReplicas;
        this.ring = ring;
        divide();
    }

    private void divide() {
        parts.clear();
        writes.ranges(ring).forEach(range -> parts.put(range, new Part()));
    }

    /** Whether the command has what it asks for, or can never get it because nobody can count some write's replicas. */
    public boolean isDecided() {
        boolean isSatisfied = otherReplicas() >= options.replicas() && (!options.wantsHome() || isAtHomes());
        return isSatisfied
                || (writes.limit < ring.factor() && (options.wantsHome() || writes.limit <= options.replicas()));
    }

    /** What to ask the homes now. An answer that is not of use may be asked for again after a pause. */
    public List<CountReplicas> questions(Ring present, long nowMs) {
        boolean hasSplit = present.shards() != ring.shards();
        ring = present;
        if (hasSplit) {
            divide();
        }
        long weakAgeMs = writes.weakSinceMs == Unconfirmed.NEVER ? 0 : Math.max(1, nowMs - writes.weakSinceMs);
        List<CountReplicas> asked = new ArrayList<>();
        parts.forEach((range, part) -> {
            boolean lacksOthers = holders(part) <= options.replicas() && holders(part) < reachable(range);
            boolean lacksHome = options.wantsHome() && !isAtHome(part) && writes.limit >= ring.factor();
            if ((lacksOthers || lacksHome) && !part.isAsked && questions < MAX_QUESTIONS) {
                part.isAsked = true;
                questions++;
                // Asking for just one more keeps a replica that hangs from hiding the others.
                int wanted = lacksOthers ? holders(part) + 1 : 1;
                asked.add(new CountReplicas(range, wanted, options.durability(), weakAgeMs));
            }
        });
        return asked;
    }

    /** Returns whether the answer has told something new. */
    public boolean onAnswer(CountReplicas question, WatchMessage.Answer answer) {
        questions--;
        Part part = parts.get(question.slots());
        if (part == null) {
            return false;
        }
        part.isAsked = false;
        if (answer == Unanswered.FORGOTTEN) {
            // The limit now stands for the weak writes, and holds back all further questions.
            writes.limitTo(writes.acknowledged);
            writes.weakSinceMs = Unconfirmed.NEVER;
        } else if (answer instanceof Counted(int replicas) && replicas > part.counted) {
            part.counted = replicas;
            return true;
        }
        return false;
    }

    /** Ends the command. No further answer of a home may be passed in. */
    public Answer end() {
        Answer answer = options.answer(isAtHomes() ? 1 : 0, otherReplicas());
        writes.onReported();
        if (parts.values().stream().allMatch(part -> holders(part) >= ring.factor())) {
            writes.forget();
        }
        return answer;
    }

    private int holders(Part part) {
        return Math.max(writes.acknowledged, part.counted);
    }

    private int reachable(SlotRange range) {
        return Math.min(Math.min(ring.factor(), writes.limit), liveReplicas.applyAsInt(ring.shardOf(range.first())));
    }

    private int otherReplicas() {
        int least = Integer.MAX_VALUE;
        for (var part : parts.entrySet()) {
            least = Math.min(least, Math.min(holders(part.getValue()), reachable(part.getKey())));
        }
        return Math.max(0, least - 1);
    }

    /** An acknowledgement does not say whether the home's own disk was among the first. */
    private boolean isAtHome(Part part) {
        return part.counted > 0 || writes.acknowledged >= ring.factor();
    }

    private boolean isAtHomes() {
        return writes.limit >= ring.factor() && parts.values().stream().allMatch(this::isAtHome);
    }
}
