package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.KEY;
import static dev.kvorum.core.leader.ThreeLanes.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How leaders remove the expired fields of hashes, and what subscribers hear of it. */
class ExpiringFieldsTest {
    private static final String VALUE = "x".repeat(200);

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED, Feature.MEDIAN_CLOCK);
    private final List<String> events = new ArrayList<>();
    private final FakeAudience audience = new FakeAudience(notice -> {
        if (notice instanceof Notice.Event event) {
            events.add(event.name());
        }
    });

    ExpiringFieldsTest() {
        IntStream.range(0, 3).forEach(node -> nodes.machine(node).speakTo(audience));
        nodes.others = nodes::answerScansAndNotes;
    }

    @Test
    void nextLeaderRemovesFieldsInStepsAndLeavesNoPage() {
        fill(3_000, 500);
        call("HSETEX key EX 900 FIELDS 1 stays 1");
        nodes.kill(0);
        nodes.run(6_000);
        assertThat(events.stream().filter("hexpired"::equals)).hasSizeBetween(10, 30);
        assertThat(PagedTree.sizeBytesOf(stored().value())).isLessThan(100);
        assertThat(nodes.strayPages(2)).isEmpty();
        assertThat(call("HKEYS key")).isEqualTo(Answer.array(Answer.bulk("stays")));
    }

    @Test
    void keyGoesWithItsLastFields() {
        fill(1_000, 500);
        events.clear();
        nodes.run(2_000);
        assertThat(events).containsExactly("hexpired", "del");
        assertThat(nodes.disks.get(2).objects.values()).allMatch(object -> object.newest(0) == null);
    }

    @Test
    void subscriberHearsOfEachExpiryOnceAndOnTime() {
        audience.isSubscribed = true;
        call("HSETEX key PX 500 FIELDS 1 a 1");
        call("HSETEX key PX 1000 FIELDS 1 b 1");
        events.clear();
        nodes.run(450);
        assertThat(events).isEmpty();
        nodes.run(100);
        assertThat(events).containsExactly("hexpired");
        nodes.run(500);
        assertThat(events).containsExactly("hexpired", "hexpired", "del");
    }

    @Test
    void sweepFindsTheFieldsThatARestartHasForgotten() {
        call("HSET key stays 1");
        call("HSETEX key EX 400 FIELDS 1 goes 1");
        nodes.run(2_000);
        restart();
        ReplicationInput.RingChanged ring = ThreeLanes.ring(ThreeLanes.LED, 2, 0);
        ring.features().addAll(Feature.upTo(Feature.REMOVAL.level()));
        IntStream.range(0, 3).forEach(node -> nodes.tell(node, ring));
        nodes.run(380_000);
        assertThat(stored().hasExpiringFields()).isTrue();
        nodes.run(15_000);
        assertThat(stored().hasExpiringFields()).isFalse();
    }

    /** A successor goes on from that time. The restart keeps the leader from removing the field by itself. */
    @Test
    void readThatMissesAFieldStoresItsTime() {
        call("HSET key stays 1");
        long endMs = nodes.nowMs() + 5_000;
        call("HSETEX key PXAT " + endMs + " FIELDS 1 goes 1");
        nodes.run(2_000);
        restart();
        assertThat(call("HGET key goes")).isEqualTo(Answer.NIL);
        nodes.run(100);
        assertThat(Hlc.millis(stored().hlc())).isGreaterThan(endMs);
    }

    @Test
    void fieldsExpireOnTimeInAShardWhoseTimeIsAhead() {
        nodes.clocksAheadMs = 86_400_000;
        nodes.run(12_000);
        call("HSET key stays 1");
        nodes.clocksAheadMs = 0;
        nodes.run(12_000);

        call("HSETEX key PXAT " + (nodes.nowMs() + 1_000) + " FIELDS 1 goes 1");
        assertThat(call("HEXISTS key goes")).isEqualTo(Answer.ONE);
        nodes.run(3_000);
        assertThat(stored().hasExpiringFields()).isFalse();
    }

    private void restart() {
        IntStream.range(0, 3).forEach(nodes::kill);
        IntStream.range(0, 3).forEach(nodes::start);
        nodes.run(13_000);
    }

    private void fill(int fields, int ttlMs) {
        for (int first = 0; first < fields; first += 500) {
            StringBuilder line = new StringBuilder("HSETEX key PX " + ttlMs + " FIELDS 500");
            IntStream.range(first, first + 500).forEach(field -> line.append(" " + field + " " + VALUE));
            assertThat(call(line.toString())).isEqualTo(Answer.ONE);
        }
    }

    private Sibling stored() {
        return Objects.requireNonNull(nodes.disks.get(2).read(KEY).latest());
    }

    private Answer call(String line) {
        return nodes.answerTo(nodes.submit(2, KEY, command(line)));
    }
}
