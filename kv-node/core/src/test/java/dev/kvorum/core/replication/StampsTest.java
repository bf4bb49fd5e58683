package dev.kvorum.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.KvObject;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests which value of a counter wins after two nodes have been its home, one after the other. The former home's
 * unacknowledged increments must get older timestamps than the increments of the next one.
 */
class StampsTest {
    @Test
    void incrementsLeftOnAHomeWhoseClockIsAheadAreOlderThanThoseOfTheNextHome() {
        OneOfThree former = new OneOfThree();
        former.peersAheadMs = 50_000;
        former.run(200);
        KvObject acknowledged = add(former, 1, KvObject.ABSENT);
        former.acknowledgeWrites();
        former.run(300);
        for (int i = 0; i < 5; i++) {
            add(former, 1, acknowledged);
        }

        KvObject next = add(nextHome(), 100, acknowledged);

        assertThat(newest(former.stored())).isEqualTo("6");
        assertThat(newest(next.merge(former.stored()))).isEqualTo("101");
    }

    @Test
    void lateAnswerToTheReadOfAFormerHomeDoesNotMakeItsIncrementNewer() {
        OneOfThree former = new OneOfThree();
        former.ask(OneOfThree.request(new Operation.Add(1), null));
        former.run(1_500);
        former.answerReads(KvObject.ABSENT);

        KvObject next = add(nextHome(), 100, KvObject.ABSENT);

        assertThat(newest(former.stored())).isEqualTo("1");
        assertThat(newest(next.merge(former.stored()))).isEqualTo("100");
    }

    private static OneOfThree nextHome() {
        OneOfThree next = OneOfThree.justStarted();
        next.meetPeers();
        next.run(100);
        return next;
    }

    private static KvObject add(OneOfThree home, long amount, KvObject onOthers) {
        home.ask(OneOfThree.request(new Operation.Add(amount), null));
        home.answerReads(onOthers);
        return home.stored();
    }

    private static String newest(KvObject object) {
        return new String(Objects.requireNonNull(object.newest(0)).value(), StandardCharsets.UTF_8);
    }
}
