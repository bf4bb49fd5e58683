package dev.kvorum.core.node.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecheckTest {
    private static final Levels LEVELS = new Levels(2, 2, Durability.FSYNC, 1);
    private static final List<Key> KEYS = IntStream.rangeClosed(0, Recheck.READS_AT_ONCE)
            .mapToObj(number -> new Key(0, ("key-" + number).getBytes(StandardCharsets.UTF_8)))
            .toList();

    private static List<RecheckEffect> take(Recheck recheck, RecheckInput input) {
        List<RecheckEffect> effects = new ArrayList<>();
        recheck.step(0, input, effects::add);
        return effects;
    }

    private static RecheckInput shown(Key key, KvObject object) {
        var achieved = new Achieved(2, 1, Durability.FSYNC, 1, Achieved.Repair.NONE_NEEDED);
        return new RecheckInput.Answered(key, new ClientReply.Value(object, 0, achieved));
    }

    private static Set<Key> dropped(Recheck recheck, KvObject object) {
        take(recheck, new RecheckInput.Begin());
        return ((RecheckEffect.Done)
                        take(recheck, shown(KEYS.getFirst(), object)).getFirst())
                .dropped();
    }

    @Test
    void aValueBesideALaterTombstoneStaysOnlyForClientsThatSeeSiblings() {
        byte[] none = {};
        KvObject object = KvObject.ABSENT
                .write(Version.EMPTY, new Sibling(new Dot(1, 1), Kind.BYTES, "", 0, 1, none, none))
                .write(Version.EMPTY, Sibling.tombstone(new Dot(2, 1), 2, none));
        List<Key> one = KEYS.subList(0, 1);
        assertThat(dropped(Recheck.bySiblings(one, LEVELS, 100), object)).isEmpty();
        assertThat(dropped(Recheck.byNewest(one, LEVELS, 100, any -> true), object))
                .containsExactlyElementsOf(one);
    }

    @Test
    void theNextReadsWaitForAllEarlierOnes() {
        Recheck recheck = Recheck.bySiblings(KEYS, LEVELS, 100);
        assertThat(take(recheck, new RecheckInput.Begin())).hasSize(Recheck.READS_AT_ONCE);
        for (Key key : KEYS.subList(1, Recheck.READS_AT_ONCE)) {
            assertThat(take(recheck, shown(key, KvObject.ABSENT))).isEmpty();
        }
        assertThat(take(recheck, shown(KEYS.getFirst(), KvObject.ABSENT)))
                .singleElement()
                .isInstanceOf(RecheckEffect.Read.class);
    }

    @Test
    void theFirstFailedReadFailsThePage() {
        Recheck recheck = Recheck.bySiblings(KEYS, LEVELS, 100);
        take(recheck, new RecheckInput.Begin());
        var failed = ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "later");
        assertThat(take(recheck, new RecheckInput.Answered(KEYS.get(0), failed)))
                .containsExactly(new RecheckEffect.Fail(failed));
        assertThat(take(recheck, new RecheckInput.Answered(KEYS.get(1), failed)))
                .isEmpty();
    }
}
