package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Http;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client of a watch. */
public final class EventReader implements AutoCloseable {
    private final HttpClient client;
    private final BufferedReader lines;
    private String cursor = "";

    public EventReader(HttpClient.Version version, String url, String... headers)
            throws IOException, InterruptedException {
        client = HttpClient.newBuilder().version(version).build();
        var response = client.send(Http.request("GET", url, "", headers), HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
        lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    /** Reads up to the first event that begins with this text. Each is given as its name, a space and its data. */
    public List<String> until(String start) throws IOException {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        List<String> events = new ArrayList<>();
        String name = "";
        while (events.isEmpty() || !events.getLast().startsWith(start)) {
            String line = lines.readLine();
            if (line == null || System.nanoTime() > endNs) {
                throw new AssertionError("no " + start + " follows " + events);
            }
            String[] field = line.split(": ?", 2);
            switch (field[0]) {
                case "event" -> name = field[1];
                case "id" -> cursor = field[1];
                case "data" -> events.add(name + " " + field[1]);
                default -> assertThat(line).isIn("", ":");
            }
        }
        return events;
    }

    public String cursor() {
        return cursor;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
