package dev.kvorum.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;

/**
 * Prints results on the standard output, and notes and progress on the standard error. No text can steer the terminal,
 * whoever wrote it. Any thread may call.
 */
public final class Terminal {

    private static final String CLEAR_LINE = "\r\033[K";
    private static final long REDRAW_NS = 100_000_000;

    private final Streams streams;
    private final Format format;
    private boolean showsProgress;
    private long drawnNs;

    /** The values of {@code --output}. */
    public enum Format {
        TABLE,
        JSON
    }

    /** The colour of a text on a terminal. */
    public enum Tone {
        GOOD("32"),
        WARNING("33"),
        BAD("31"),
        STRONG("1");

        private final String code;

        Tone(String code) {
            this.code = code;
        }
    }

    public Terminal(Streams streams, Format format) {
        this.streams = streams;
        this.format = format;
    }

    public Streams streams() {
        return streams;
    }

    public boolean isJson() {
        return format == Format.JSON;
    }

    public boolean hasColour() {
        return isSteerable(streams.out()) && streams.variable("NO_COLOR").isEmpty();
    }

    private boolean isSteerable(Streams.Sink sink) {
        return sink.isTerminal() && !streams.variable("TERM").equals("dumb");
    }

    /** Prints the document with {@code --output json}, and else what {@code table} makes of it. */
    public void show(JsonNode document, Function<JsonNode, String> table) {
        line(isJson() ? document.toPrettyString() : table.apply(document).stripTrailing());
    }

    public void line(String text) {
        write((Text.harmlessLines(text) + "\n").getBytes(UTF_8));
    }

    public void line(Tone tone, String text) {
        String plain = Text.harmlessLines(text);
        write(((hasColour() ? "\033[" + tone.code + "m" + plain + "\033[0m" : plain) + "\n").getBytes(UTF_8));
    }

    /** Prints stored bytes: unchanged into a pipe or file, and as harmless text on a terminal. */
    public void value(byte[] bytes) {
        write(
                streams.out().isTerminal()
                        ? Text.harmlessLines(new String(bytes, UTF_8)).getBytes(UTF_8)
                        : bytes);
    }

    private synchronized void write(byte[] bytes) {
        if (streams.out().isTerminal()) {
            endProgress();
        }
        streams.out().stream().writeBytes(bytes);
        if (streams.out().stream().checkError()) {
            throw new FailedException("the output is closed, or its disk is full");
        }
    }

    public synchronized void note(String text) {
        endProgress();
        streams.err().stream().println(Text.harmlessLines(text));
    }

    /** Redraws one line, only on a terminal and at most ten times a second. A {@code total} of 0 shows no bar. */
    public synchronized void progress(long done, long total, String text) {
        if (isSteerable(streams.err()) && (!showsProgress || System.nanoTime() - drawnNs >= REDRAW_NS)) {
            String bar = total > 0 ? Text.bar(done, total) + " " : "";
            // Wrapping is switched off meanwhile, because only the last row of a wrapped line could be cleared.
            streams.err().stream().print(CLEAR_LINE + "\033[?7l" + bar + Text.harmless(text) + "\033[?7h");
            showsProgress = true;
            drawnNs = System.nanoTime();
        }
    }

    public synchronized void endProgress() {
        if (showsProgress) {
            streams.err().stream().print(CLEAR_LINE);
            showsProgress = false;
        }
    }
}
