package dev.kvorum.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import org.junit.jupiter.api.Test;

class EndingsTest {

    @Test
    void endsOfEarlierStartsDoNotCount() {
        var endings = new Endings();

        assertThat(endings.hopeless(pod(41, "terminated: {exitCode: 143}"))).isEmpty();
        // The restart count rose from 41 to 42 because "./kvorum up" started the stopped container; that is not a
        // crash.
        assertThat(endings.hopeless(pod(42, "running: {}"))).isEmpty();
        assertThat(endings.hopeless(pod(46, "running: {}"))).isEmpty();
        assertThat(endings.hopeless(pod(47, "running: {}"))).isPresent();
    }

    @Test
    void nodeThatEndsFiveTimesInThisStartIsHopelessAndSaysHowItEnds() {
        var endings = new Endings();

        assertThat(endings.hopeless(Json.parseObject("metadata: {name: demo-zone-a-0, uid: u}")))
                .isEmpty();
        assertThat(endings.hopeless(pod(5, "waiting: {reason: CrashLoopBackOff}")))
                .contains("node demo-zone-a-0 keeps crashing with exit code 1: unknown setting requestTimeout");
    }

    private static JsonNode pod(int restarts, String state) {
        return Json.parseObject("""
                metadata: {name: demo-zone-a-0, uid: u}
                status:
                  containerStatuses:
                  - name: kv-node
                    containerID: process://1
                    restartCount: %d
                    state: {%s}
                    lastState: {terminated: {exitCode: 1, message: unknown setting requestTimeout}}
                """.formatted(restarts, state));
    }
}
