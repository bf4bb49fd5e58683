package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.server.fuzz.Fuzzer;
import dev.kvorum.server.resp.wire.ParserFeed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fuzzes the RESP parser with its input buffer, and the patterns of {@code SCAN}. */
public final class RespFuzzIT {

    private static final int SMALL_BUDGET_BYTES = 90_000;

    /** Stands for 5,000 bytes, so that short inputs reach the limits of arguments, commands and lines. */
    private static final String FILLER = "~";

    private static final int MAX_FILLERS = 16;

    private static final List<String> EXAMPLES = List.of(
            "\3*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\nv\r\nal\r\n*0\r\n*-10\r\nPING\r\n",
            "\1SET \"a b\\x41\\n\" 'c\\'d'\r\n\nGET k\n",
            "\77*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$15000\r\n~~~\r\nECHO ~\r\n",
            "\77*9\r\n$4\r\nMSET\r\n" + "$10000\r\n~~\r\n".repeat(8) + "PING\r\n",
            "\2*1025\r\n$1\r\na\r\n$1\r\nb\r\n",
            "\2h[a-e^]*l?o\\*[^x]");

    @Test
    void noBytesMakeTheParserThrowOrKeepMemoryAndTheirPortionsDoNotMatter() throws Exception {
        new Fuzzer(RespFuzzIT.class, "dev.kvorum.server.resp.**", 10_000, EXAMPLES).run();
    }

    /** The first byte chooses the size of the reads; the others are what a client sends. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        String text = new String(input, 1, input.length - 1, StandardCharsets.ISO_8859_1);
        String[] parts = text.split(FILLER, MAX_FILLERS + 1);
        byte[] sent = String.join("x".repeat(5_000), parts).getBytes(StandardCharsets.ISO_8859_1);
        int portion = (1 + (input[0] & 0xFF)) * (parts.length > 1 ? 97 : 1);
        List<String> whole = new ParserFeed(ParserFeed.ROOMY_BYTES).add(sent, Integer.MAX_VALUE);
        assertThat(new ParserFeed(ParserFeed.ROOMY_BYTES).add(sent, portion)).isEqualTo(whole);
        assertThat(new ParserFeed(ParserFeed.ROOMY_BYTES).addHeld(sent, portion))
                .isEqualTo(whole);
        checkWithLittleMemory(sent, portion, input[0] % 2 == 0 ? 0 : SMALL_BUDGET_BYTES / 2);
        checkGlob(text);
    }

    private static void checkWithLittleMemory(byte[] sent, int portion, int takenBytes) {
        ParserFeed feed = new ParserFeed(SMALL_BUDGET_BYTES);
        feed.budget.clients().add(takenBytes);
        feed.add(sent, portion);
        assertThat(feed.budget.isOverdrawn()).isFalse();
        feed.end();
        assertThat(feed.budget.clients().usedBytes()).isEqualTo(takenBytes);
    }

    private static void checkGlob(String text) {
        String start = text.substring(0, Math.min(text.length(), 40));
        var _ = new Glob(start).matches(text);
        assertThat(new Glob(start.replaceAll("[*?\\[\\\\]", "\\\\$0") + "*").matches(text))
                .as("an escaped prefix matches")
                .isTrue();
    }
}
