package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kvorum watch}. When its stream breaks or falls silent, it resumes at the last cursor. */
@Command(name = "watch", description = "Print keys of a leader bucket, and then their changes.")
public final class WatchCommand extends BucketCommand implements Callable<Integer> {

    /** A node sends a line at least once a second. */
    private static final int MAX_SILENCE_SECONDS = 10;

    private static final int MAX_ATTEMPTS = 30;

    @Parameters(arity = "0..1", paramLabel = "KEY", description = "Only this key.")
    String key = "";

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    String prefix = "";

    @Option(names = "--limit", paramLabel = "N", description = "Stop after N puts and deletes.")
    long limit = Long.MAX_VALUE;

    private String cursor = "";
    private long printed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (limit < 1 || (!key.isEmpty() && !prefix.isEmpty())) {
            throw new MisuseException(limit < 1 ? "--limit must be 1 or more" : "give a key or --prefix, not both");
        }
        follow(stream());
        while (printed < limit) {
            terminal().note("the stream has ended; resuming");
            follow(resumed());
        }
        return 0;
    }

    private InputStream stream() {
        String what = key.isEmpty() ? "prefix=" + Request.escape(prefix) : "key=" + Request.escape(key);
        String from = cursor.isEmpty() ? "" : "&cursor=" + Request.escape(cursor);
        return connection().stream(request("GET", "watch?values=base64&" + what + from));
    }

    private InputStream resumed() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Thread.sleep(200L * attempt);
            try {
                return stream();
            } catch (FailedException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void follow(InputStream stream) throws IOException, InterruptedException {
        try (stream) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(stream, UTF_8));
            String event = "";
            for (String line = next(lines); line != null; line = printed < limit ? next(lines) : null) {
                if (line.startsWith("event: ")) {
                    event = line.substring("event: ".length());
                } else if (line.startsWith("data: ")
                        && Json.parse(line.substring("data: ".length())) instanceof ObjectNode fields) {
                    onEvent(event, fields);
                }
            }
        }
    }

    private static @Nullable String next(BufferedReader lines) throws InterruptedException {
        FutureTask<Optional<String>> line = new FutureTask<>(() -> Optional.ofNullable(lines.readLine()));
        Thread.startVirtualThread(line);
        try {
            return line.get(MAX_SILENCE_SECONDS, TimeUnit.SECONDS).orElse(null);
        } catch (ExecutionException | TimeoutException _) {
            return null;
        }
    }

    private void onEvent(String event, ObjectNode fields) {
        if (event.equals("progress")) {
            cursor = Json.text(fields, "cursor");
        } else if (event.equals("reset")) {
            cursor = "";
            if (printed > 0) {
                print(event, fields);
            }
        } else if (!event.equals("error")) {
            printed++;
            print(event, fields);
        } else if (Json.text(fields, "code").equals("forbidden")) {
            throw new FailedException(Json.text(fields, "detail"));
        } else {
            terminal().note(Json.text(fields, "detail"));
        }
    }

    private void print(String event, ObjectNode fields) {
        ObjectNode document = Json.object().put("event", event);
        document.setAll(fields);
        StringBuilder line = new StringBuilder(event);
        for (String field : List.of("key", "value")) {
            if (fields.has(field) || fields.has(field + "Base64")) {
                byte[] bytes = bytes(fields, field);
                with(document.remove(List.of(field, field + "Base64")), field, bytes);
                line.append('\t').append(Texts.escaped(bytes));
            }
        }
        terminal().line(terminal().isJson() ? document.toString() : line.toString());
    }
}
