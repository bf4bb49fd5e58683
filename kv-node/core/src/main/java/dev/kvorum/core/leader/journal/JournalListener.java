package dev.kvorum.core.leader.journal;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.ring.Key;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** What a shard's journal reports, and the two things that it must know of its writers. It may be called back. */
public interface JournalListener {

    /** The adopted journal has this intent or decision. */
    void onRecordAdopted(Key key, byte[] value);

    /** The first round is decided (rule 3). {@link #onDecided} follows. */
    void onStarted();

    /** A further round is decided, and is not published yet. */
    void onDecided(Achieved by);

    /** A round was decided, a chunk was cut, or an object was loaded or published. */
    void onProgress();

    /**
     * A commit record has entered the journal. Nothing may use its slot until the publication has ended (rule 25).
     *
     * @param publication goes on, and returns true at its end. It must be called after each progress and tick
     */
    void onSlotClosed(Key inSlot, BooleanSupplier publication);

    /** Whether a change waits for room, so that objects must be published at once. */
    boolean waitsForRoom();

    /** The round of the oldest intent, for which a flush may have to wait (rule T16). */
    OptionalLong oldestIntentRound();

    /** Whether the shard has an intent whose transaction may be decided in this interval of the change log. */
    boolean hasIntentUpTo(long interval);
}
