package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.soak.Availability.Verdict;
import dev.kvorum.e2e.soak.Timeline.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvailabilityTest {

    private static final Span FAULT = new Span(100, 125);

    private final Availability availability = new Availability();

    @Test
    void errorsOfTheFirstTenSecondsOfTheSickNodeAndAfterTheFaultDoNotCount() {
        serve("a", 110, 125);
        availability.onEnded("a", "single", 109.9, "TIMEOUT");
        availability.onEnded("sick", "single", 115, "TIMEOUT");
        availability.onEnded("a", "single", 125, "TIMEOUT");

        assertThat(availability.judge(FAULT, List.of("a")))
                .isEqualTo(new Verdict("healthy nodes served at least 100 %", List.of()));
    }

    @Test
    void oneErrorAfterTenSecondsIsAMiss() {
        serve("a", 100, 125);
        availability.onEnded("a", "redis", 110, "TIMEOUT");

        assertThat(misses(FAULT, "a")).containsExactly("a served 100 % in redis, with 1 errors [TIMEOUT]");
    }

    @Test
    void eachClientNeedsFourFifthsOfItsRate() {
        serve("a", 90, 122);
        serve("b", 90, 121.8);
        serve("b", 125, 140);
        availability.onEnded("b", "default", 124, null);
        availability.onEnded("b", "redis", 124, null);

        assertThat(misses(FAULT, "a", "b")).containsExactly("b served 78 % in single, with 0 errors []");
    }

    @Test
    void clientsThatHangWithoutAnErrorAreMisses() {
        assertThat(misses(FAULT, "a")).hasSize(3).allMatch(miss -> miss.startsWith("a served 0 %"));
    }

    @Test
    void aShortFaultIsJudgedByItsErrorsAlone() {
        availability.onEnded("a", "single", 111, "BUSY");

        assertThat(misses(new Span(100, 119), "a")).singleElement().asString().endsWith("[BUSY]");
    }

    @Test
    void aFaultOfTenSecondsOrWithoutHealthyNodesIsNotJudged() {
        var none = new Verdict("availability is not judged", List.of());

        assertThat(availability.judge(new Span(100, 110), List.of("a"))).isEqualTo(none);
        assertThat(availability.judge(FAULT, List.of())).isEqualTo(none);
    }

    @Test
    void aMissDoesNotCountAgainstTheNextFault() {
        availability.onEnded("a", "single", 120, "TIMEOUT");
        serve("a", 125, 160);

        assertThat(misses(FAULT, "a")).isNotEmpty();
        assertThat(misses(new Span(130, 155), "a")).isEmpty();
    }

    private List<String> misses(Span fault, String... healthy) {
        return availability.judge(fault, List.of(healthy)).misses();
    }

    private void serve(String node, double from, double to) {
        double step = 1.0 / Availability.REQUESTS_PER_SECOND;
        for (String bucket : Availability.BUCKETS) {
            for (double second = from + step / 2; second < to; second += step) {
                availability.onEnded(node, bucket, second, null);
            }
        }
    }
}
