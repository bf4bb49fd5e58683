package dev.kvorum.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuditLogTest {

    private final List<String> lines = new ArrayList<>();
    private final AuditLog log = new AuditLog(lines::add);

    @Test
    void repeatsAreCountedForAMinute() {
        IntStream.range(0, 500).forEach(ms -> log.add(refusal("orders"), ms));
        log.sweep(59_999);
        assertThat(counts()).containsExactly(1);

        log.sweep(60_000);
        log.add(refusal("orders"), 60_000);
        log.sweep(120_000);
        assertThat(counts()).containsExactly(1, 499, 1);
    }

    @Test
    void aFloodOfDifferentRefusalsIsBoundedAndHidesNoChange() {
        IntStream.range(0, 20_000).forEach(number -> log.add(refusal("b" + number), 0));
        log.add(new AuditLog.Event("root", "127.0.0.1", "admin", "delete user shop", null, "ok"), 0);
        assertThat(lines).hasSize(AuditLog.MAX_EVENTS + 2).last().asString().contains("delete user shop");

        log.sweep(AuditLog.WINDOW_MS);
        assertThat(counts().sum()).isEqualTo(20_001);
    }

    @Test
    void aClientsTextStaysOneShortString() {
        log.add(refusal("\"}\n{" + "x".repeat(9_000)), 0);

        assertThat(lines.getFirst()).doesNotContain("\n").hasSizeLessThan(600);
        assertThat(new JsonObject(lines.getFirst()).getString("bucket")).startsWith("\"}\n{x");
    }

    private static AuditLog.Event refusal(String bucket) {
        return new AuditLog.Event("shop", "127.0.0.1", "resp", "get", bucket, "forbidden");
    }

    private IntStream counts() {
        return lines.stream().mapToInt(line -> new JsonObject(line).getInteger("count"));
    }
}
