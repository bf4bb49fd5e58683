package dev.kvorum.core.backup.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import org.junit.jupiter.api.Test;

/** Which object a key has at a point. */
class LogReplayTest {

    private static final Key KEY = new Key(0, new byte[] {1});
    private static final long HORIZON_MS = 100;

    private final LogReplay replay = new LogReplay(1_000);

    @Test
    void theNewerOfBaseAndLogWins() {
        assertThat(restored(value(200), value(300))).isEqualTo(value(300));
        assertThat(restored(value(300), value(200))).isEqualTo(value(300));
        assertThat(restored(value(50), KvObject.ABSENT)).isEqualTo(value(50));
    }

    @Test
    void aLateRecordBringsNoDeletedKeyBack() {
        assertThat(restored(tombstone(300), value(200))).isEqualTo(KvObject.ABSENT);
    }

    @Test
    void anEvictionCountsAlthoughItsTimestampIsBeforeTheHorizon() {
        assertThat(restored(value(50), tombstone(51))).isEqualTo(KvObject.ABSENT);
    }

    @Test
    void aMarkHidesOnlyTheEarlierValuesOfItsSlots() {
        mark(SlotRange.ofSlot(KEY.slot() + 1), 500);
        mark(SlotRange.ofSlot(KEY.slot()), 300);

        assertThat(restored(value(200), KvObject.ABSENT)).isEqualTo(KvObject.ABSENT);
        assertThat(restored(value(200), value(400))).isEqualTo(value(400));
    }

    private void mark(SlotRange slots, long atMs) {
        var mark = new LoggedMark(KEY.bucket(), slots, Hlc.plus(0, atMs));
        assertThat(LoggedMark.isMark(mark.key())).isTrue();
        replay.addMark(mark.key(), mark.object());
    }

    private KvObject restored(KvObject base, KvObject logged) {
        return replay.objectOf(KEY, base, HORIZON_MS, logged);
    }

    private static KvObject value(long atMs) {
        long revision = Hlc.plus(0, atMs);
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.BYTES, "", 0, revision, new byte[0], new byte[1]));
    }

    private static KvObject tombstone(long atMs) {
        long revision = Hlc.plus(0, atMs);
        return KvObject.ABSENT.overwriteAll(Sibling.tombstone(new Dot(0, revision), revision, new byte[0]));
    }
}
