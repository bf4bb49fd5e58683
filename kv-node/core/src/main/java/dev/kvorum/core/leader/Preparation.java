package dev.kvorum.core.leader;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a participant's changes into intents once the journal has room, and first stages those that are large. */
final class Preparation {

    /** Changes are staged once the shard's intents have this size, because each election would carry them. */
    static final int MAX_JOURNAL_BYTES = 512 << 10;

    /** Staging so little would not pay. */
    private static final int SMALL_BYTES = 4 << 10;

    /** The most of such small changes in one round. */
    private static final int MAX_UNSTAGED_BYTES = 4 << 20;

    private static final Failed TOO_MANY = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "too many transactions across slots are waiting for their commit: send fewer at once");

    private record Written(Staging staging, Map<Key, KvObject> changes) {}

    final LeaderRequest job;
    private final Leader leader;
    private final Branch branch;
    private final Growth growth;
    private long unstagedBytes;
    private final List<Intent> intents = new ArrayList<>(1);
    private final ArrayDeque<Map<Key, KvObject>> toStage = new ArrayDeque<>(0);
    private @Nullable Staging staging;

    /** The slots whose anchors are not published yet. They wait together, or each would cost a round of its own. */
    private final ArrayDeque<Written> written = new ArrayDeque<>(0);

    Preparation(Leader leader, LeaderRequest job, Branch branch, Prepare prepare) {
        this.leader = leader;
        this.job = job;
        this.branch = branch;
        this.growth = prepare.growth();
        long journalBytes = leader.rounds.room.recordBytes();
        for (Map<Key, KvObject> ofSlot :
                Changes.grouped(prepare.changes(), Key::slot).values()) {
            long bytes = Changes.sizeBytes(ofSlot);
            if (bytes <= SMALL_BYTES
                    || (journalBytes + unstagedBytes + bytes <= MAX_JOURNAL_BYTES
                            && leader.rounds.room.hasFewRecords())) {
                intents.add(new Intent(branch.attempt, ofSlot, List.of()));
                unstagedBytes += bytes;
            } else {
                toStage.add(ofSlot);
            }
        }
    }

    /** Returns true once it has voted or refused. After a refusal, the coordinator aborts the attempt. */
    boolean goOn() {
        Failed full = leader.refusal(job.call.request().key(), growth);
        if (branch.hasEnded) {
            job.answerAtOnce(Status.ABORTED);
        } else if (unstagedBytes > MAX_UNSTAGED_BYTES) {
            job.call.answer(Attempt.tooLarge("change in the small values of each shard", MAX_UNSTAGED_BYTES));
        } else if (leader.closings.isClosed()) {
            job.answerAtOnce(Status.CLOSED);
        } else if (full != null) {
            job.call.answer(full);
        } else if (!leader.rounds.room.hasRoomForRecords()) {
            job.call.answer(TOO_MANY);
        } else if (!job.isAnswered() && stage() && leader.rounds.room.hasRoom()) {
            leader.participant.vote(job, branch, intents);
            return true;
        }
        return job.isAnswered();
    }

    /** The lock on an anchor keeps it from being deleted when it has expired. */
    private boolean stage() {
        while (!toStage.isEmpty()) {
            Map<Key, KvObject> changes = toStage.element();
            if (staging == null) {
                staging = new Staging(leader, changes.keySet().iterator().next(), changes, null, null);
                leader.locks.hold(branch, staging.anchor);
            }
            if (!staging.goOn()) {
                return false;
            }
            written.add(new Written(staging, toStage.remove()));
            staging = null;
        }
        while (!written.isEmpty() && written.element().staging.isAnchorPublished()) {
            intents.add(intentOf(written.remove()));
        }
        return written.isEmpty();
    }

    private Intent intentOf(Written slot) {
        StoredObject commit = slot.staging.commitAt(leader.rounds.nextTime());
        List<StoredObject> ofClients = slot.changes.entrySet().stream()
                .filter(change -> !change.getKey().isHidden())
                .map(change -> new StoredObject(change.getKey(), change.getValue()))
                .toList();
        return new Intent(branch.attempt, Collections.singletonMap(commit.key(), commit.object()), ofClients);
    }
}
