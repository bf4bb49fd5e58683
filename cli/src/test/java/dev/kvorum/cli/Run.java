package dev.kvorum.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.output.Streams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What one run of the command, inside this process, has printed. */
public record Run(int code, String out, String err) {

    public static Run of(String... arguments) {
        return of(Map.of(), "", arguments);
    }

    public static Run of(Map<String, String> environment, String input, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        // No test may reach the Kubernetes cluster of whoever runs it.
        Map<String, String> all = new TreeMap<>(Map.of("KUBECTL", "false"));
        all.putAll(environment);
        var streams = new Streams(new ByteArrayInputStream(input.getBytes(UTF_8)), pipe(out), pipe(err), all);
        return new Run(Main.run(streams, Optional.empty(), arguments), out.toString(UTF_8), err.toString(UTF_8));
    }

    private static Streams.Sink pipe(OutputStream stream) {
        return new Streams.Sink(new PrintStream(stream, true, UTF_8), false);
    }
}
