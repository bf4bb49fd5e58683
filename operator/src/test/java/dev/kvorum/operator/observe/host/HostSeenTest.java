package dev.kvorum.operator.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which volumes a host reaches, and which pods it takes. */
class HostSeenTest {

    private static final HostSeen HOST = new HostSeen(
            "a", Map.of("rack", "7"), List.of(new Taint("NoSchedule", "only", null, "kv")), Instant.EPOCH, false, "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {matchExpressions: [{key: rack, operator: NotIn, values: [8]}]}
            false | {matchExpressions: [{key: rack, operator: Exists}, {key: row, operator: Exists}]}
            true  | {matchExpressions: [{key: row, operator: Exists}]}, {matchExpressions: []}
            false | {matchExpressions: [{key: rack, operator: DoesNotExist}]}
            true  | {matchExpressions: [{key: row, operator: Future}]}
            true  | {matchFields: [{key: metadata.name, operator: In, values: [a]}]}
            false | {matchFields: [{key: metadata.name, operator: In, values: [b]}]}
            """)
    void hostMatchesIfAllRulesOfOneTermMayHold(boolean matches, String terms) {
        assertThat(HOST.matches(Serialization.unmarshal("nodeSelectorTerms: [" + terms + "]", NodeSelector.class)))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {operator: Exists}
            true  | {key: only, value: kv, effect: NoSchedule}
            false | {key: only, value: db}
            false | {key: only, operator: Exists, effect: NoExecute}
            """)
    void hostTakesAPodThatToleratesItsTaint(boolean takes, String toleration) {
        assertThat(HOST.takes(Serialization.unmarshal("tolerations: [" + toleration + "]", PodSpec.class)))
                .isEqualTo(takes);
    }
}
