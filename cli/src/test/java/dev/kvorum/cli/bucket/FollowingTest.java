package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowingTest {

    @Test
    void aCutOverDuringAPassIsAnsweredOnceAndAStaleFileIsRefused(@TempDir Path directory) throws IOException {
        var err = new ByteArrayOutputStream();
        var log = new Streams.Sink(new PrintStream(err, true, UTF_8), false);
        var terminal =
                new Terminal(new Streams(InputStream.nullInputStream(), log, log, Map.of()), Terminal.Format.TABLE);
        Path signal = directory.resolve("now");
        Following following = new Following(terminal, signal);
        following.show(new Follow.Status(Follow.Phase.COPYING, 10, 100, Duration.ZERO, 0, 0));
        Files.createFile(signal);
        following.show(new Follow.Status(Follow.Phase.COPYING, 30, 100, Duration.ZERO, 2, 0));
        following.show(new Follow.Status(Follow.Phase.COPYING, 40, 100, Duration.ZERO, 2, 0));
        assertThat(err.toString(UTF_8)).containsOnlyOnce("cut-over").contains("about 70 of 100 remain, and 2");
        assertThatThrownBy(() -> new Following(terminal, signal)).hasMessageContaining("remove it");
    }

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
