package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FollowingTest {

    @Test
    void onlyAnEnterAfterTheQuestionCutsOver() throws IOException {
        var screen = new Streams.Sink(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8), true);
        try (var keyboard = new PipedOutputStream();
                var in = new PipedInputStream(keyboard)) {
            var terminal = new Terminal(new Streams(in, screen, screen, Map.of()), Terminal.Format.TABLE);
            Following following = new Following(terminal, null);
            keyboard.write('\n');
            assertThat(following.isCutOverDue()).isFalse();

            following.show(new Follow.Status(Follow.Phase.FOLLOWING, 1, 1, Duration.ZERO, 0, 0));
            assertThat(following.isCutOverDue()).isFalse();

            keyboard.write('\n');
            assertThat(following.isCutOverDue()).isTrue();
        }
    }
}
