package dev.kvorum.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.resp.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CheckTest {

    @Test
    void onlyAReleaseAfterRedisSevenTwoIsNewer() {
        assertThat(newer("redis_version:6.2.14")).isEmpty();
        assertThat(newer("redis_version:7.2.4\nvalkey_version:7.2.8")).isEmpty();
        assertThat(newer("redis_version:7.4.0")).contains("Redis 7.4.0");
        assertThat(newer("redis_version:10.0.1")).contains("Redis 10.0.1");
        assertThat(newer("redis_version:7.2.4\nvalkey_version:9.1.0")).contains("Valkey 9.1.0");
    }

    private static Optional<String> newer(String info) {
        return Check.newerRelease(new Reply(Reply.Type.VALUE, info.getBytes(UTF_8), List.of()));
    }
}
