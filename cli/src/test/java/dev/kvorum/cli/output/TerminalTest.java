package dev.kvorum.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TerminalTest {

    private static final String STEERING = "a\033[2J\r\233b";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void storedTextCannotSteerATerminal() {
        Terminal terminal = terminal(true, Map.of("NO_COLOR", "1"));
        terminal.value(STEERING.getBytes(UTF_8));
        terminal.note(STEERING);
        terminal.line(Terminal.Tone.BAD, STEERING);

        assertThat(printed.toString(UTF_8)).matches("(a.u001b\\[2J.u000d.u009bb\n?){3}");
        assertThat(Text.columns(List.of(List.of("a\nb", "c")))).hasLineCount(1);
    }

    @Test
    void aPipeGetsValuesUnchangedAndNeitherColourNorProgress() {
        Terminal terminal = terminal(false, Map.of());
        terminal.progress(1, 2, "half");
        terminal.line(Terminal.Tone.GOOD, "ready");
        terminal.value(STEERING.getBytes(UTF_8));

        assertThat(printed.toString(UTF_8)).isEqualTo("ready\n" + STEERING);
    }

    @Test
    void aResultReplacesTheProgressBar() {
        Terminal terminal = terminal(true, Map.of());
        terminal.progress(1, 2, "half");
        terminal.line(Terminal.Tone.GOOD, "ready");

        assertThat(printed.toString(UTF_8)).contains("#-", "half").endsWith("\r\033[K\033[32mready\033[0m\n");
    }

    @Test
    void jsonKeepsItsMeaning() {
        terminal(true, Map.of()).show(Json.object().put("key", STEERING), _ -> "");

        assertThat(Json.text(Json.parse(printed.toString(UTF_8)), "key")).isEqualTo(STEERING);
    }

    private Terminal terminal(boolean isTerminal, Map<String, String> environment) {
        var sink = new Streams.Sink(new PrintStream(printed, true, UTF_8), isTerminal);
        return new Terminal(new Streams(InputStream.nullInputStream(), sink, sink, environment), Terminal.Format.JSON);
    }
}
