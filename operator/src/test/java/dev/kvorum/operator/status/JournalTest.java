package dev.kvorum.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.act.Outcome.Deed;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalTest {

    private final List<Condition> conditions = List.of(
            new Condition("Progressing", "True", 1L, "", "ShardsMoving", "from 3 nodes to 6"),
            new Condition("Degraded", "True", 1L, "", "NodeDown", "demo-0 is down"),
            new Condition("ScalingLimited", "True", 1L, "", "AutoscalerLimited", "demo-0 is down"));
    private final List<Deed> deeds = List.of(new Deed(Reason.RING_CHANGE_BEGUN, "from 3 nodes to 6"));

    @Test
    void aMessageTakesOneLine() {
        assertThat(Journal.next(null, conditions, deeds, Instant.EPOCH))
                .containsExactly(
                        "1970-01-01T00:00:00Z RingChangeBegun: from 3 nodes to 6",
                        "1970-01-01T00:00:00Z NodeDown: Degraded is True, ScalingLimited is True: demo-0 is down");
    }

    @Test
    void eachConditionKeepsItsEvent() {
        assertThat(Journal.news(null, conditions, deeds)).hasSize(4);
    }
}
