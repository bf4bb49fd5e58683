package dev.kvorum.core.leader;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The end of an attempt: it asks all participants to prepare, and commits if they have (rules T3 to T5 and T13). */
final class Vote {

    private final Leader leader;
    private final Convoy convoy;
    private final Attempt attempt;
    private final ConvoyRun run;
    private final boolean needsRound;

    /** The changes of the coordinator's slot go into the round of the decision, unless they must be staged. */
    private final Map<Key, KvObject> own = new LinkedHashMap<>();

    private final Map<Key, KvObject> prepared = new LinkedHashMap<>();

    /** The locks in the coordinator's slot, if they stay until the decision. */
    private @Nullable Branch kept;

    private Achieved achieved = Achieved.NOTHING;
    private int awaited;

    Vote(Leader leader, Convoy convoy, Attempt attempt, ConvoyRun run) {
        this.leader = leader;
        this.convoy = convoy;
        this.attempt = attempt;
        this.run = run;
        // A script that only publishes needs a completion record too.
        this.needsRound = !run.changes.isEmpty()
                || run.results.stream()
                        .anyMatch(result -> !result.reply().notices().isEmpty());
        run.changes.forEach((key, object) -> (key.slot() == attempt.id.slot() ? own : prepared).put(key, object));
    }

    void begin() {
        long replyBytes = run.results.stream()
                .mapToLong(result -> LargeReplies.sizeOf(result.reply()))
                .sum();
        if (needsRound && convoy.members.size() > 1 && replyBytes > LargeReplies.MAX_SENDER_BYTES) {
            // Their completion records would share one round, so each goes alone.
            convoy.fail(ReplyLimit.TOO_LARGE_TO_JOIN);
            return;
        }
        LockedKeys.Part ownPart = attempt.keys.parts.get(leader.shard);
        if (Changes.sizeBytes(own) > Preparation.MAX_JOURNAL_BYTES) {
            prepared.putAll(own);
            own.clear();
        } else if (needsRound && ownPart != null && ownPart.hasOwnSlot) {
            kept = leader.participant.branch(attempt.id, ownPart.stamp);
            if (kept == null) {
                convoy.restart();
                return;
            }
            kept.hasAllLocks = true;
        }
        var byShard = Changes.grouped(prepared, key -> attempt.keys.ring.shardOf(key.slot()));
        int maxBytes = Bounds.wide(leader.here.charges.memory().programBytes()).changeBytes();
        if (byShard.values().stream().anyMatch(changes -> Changes.sizeBytes(changes) > maxBytes)) {
            convoy.fail(Attempt.tooLarge("change in each shard", maxBytes));
            return;
        }
        attempt.keys.parts.forEach((shard, part) -> {
            if (kept == null || part.hasOtherSlots) {
                ask(part, byShard.getOrDefault(shard, Collections.emptyMap()));
            }
        });
        goOn();
    }

    private void ask(LockedKeys.Part part, Map<Key, KvObject> changes) {
        Growth growth = changes.isEmpty() ? Growth.READS : run.growth;
        awaited++;
        attempt.ask(
                part, new Prepare(attempt.id, part.stamp, run.time(), growth, kept != null, changes), this::onReply);
    }

    private void onReply(ClientReply reply) {
        if (reply instanceof ClientReply.Participated(Done _, Achieved by)) {
            achieved = by;
            awaited--;
            goOn();
        } else {
            attempt.onRefused(reply);
        }
    }

    /** Called after each vote, and again if the decision has waited for room in the journal. */
    void goOn() {
        if (awaited > 0 || attempt.isAborted) {
            return;
        }
        ClientReply.Failed full = own.isEmpty() ? null : leader.refusal(convoy.first, run.growth);
        if (!needsRound) {
            convoy.onVoted(run, attempt.keys.slots.size());
            convoy.members.forEach(job -> job.answer(achieved, leader.here.audience));
            leader.convoys.onEnded(convoy);
        } else if (!convoy.isWhole() || (kept != null && kept.hasEnded)) {
            convoy.restart();
        } else if (leader.closings.isClosed()) {
            convoy.pause(Attempt.CLOSED);
        } else if (full != null) {
            convoy.fail(full);
        } else if (leader.rounds.room.hasRoom() && leader.adopted.isEmpty() && hasRoomForReplies()) {
            commit();
        } else {
            leader.convoys.awaitRoom(this);
        }
    }

    private boolean hasRoomForReplies() {
        return IntStream.range(0, convoy.members.size())
                .allMatch(at -> leader.completions.hasRoomFor(
                        convoy.members.get(at), run.results.get(at).reply()));
    }

    /** Rule T4. */
    private void commit() {
        if (kept != null) {
            leader.participant.commitOwnSlot(kept, own);
        }
        if (!prepared.isEmpty()) {
            leader.decisions.commit(
                    attempt.id,
                    convoy.first,
                    prepared.keySet().stream().map(Key::slot).distinct().toList());
        }
        convoy.onVoted(run, attempt.keys.slots.size());
        for (LeaderRequest job : convoy.members) {
            job.round = leader.rounds.want();
            leader.complete(job, Objects.requireNonNull(job.reply));
        }
        leader.convoys.onCommitted(convoy, leader.rounds.want());
    }
}
