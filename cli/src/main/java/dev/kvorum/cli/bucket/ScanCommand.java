package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kvorum scan}. */
@Command(name = "scan", description = "List keys, one per line, in no particular order.")
public final class ScanCommand extends BucketCommand implements Runnable {

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    String prefix = "";

    @Option(names = "--limit", paramLabel = "N", description = "Stop after N keys.")
    long limit = Long.MAX_VALUE;

    @Override
    public void run() {
        if (limit < 1) {
            throw new MisuseException("--limit must be 1 or more");
        }
        long left = limit;
        String cursor = "";
        do {
            String query = "limit=1000&prefix=" + Request.escape(prefix)
                    + (cursor.isEmpty() ? "" : "&cursor=" + Request.escape(cursor));
            JsonNode page = connection().send(request("GET", "keys?" + query)).json();
            List<String> lines = keys(page).limit(left).map(this::line).toList();
            if (!lines.isEmpty()) {
                terminal().line(String.join("\n", lines));
            }
            left -= lines.size();
            cursor = Json.text(page, "cursor");
        } while (!cursor.isEmpty() && left > 0);
    }

    private static Stream<byte[]> keys(JsonNode page) {
        return Stream.concat(
                Json.items(page, "keys").stream().map(key -> key.asText().getBytes(UTF_8)),
                Json.items(page, "keysBase64").stream()
                        .map(key -> Base64.getDecoder().decode(key.asText())));
    }

    private String line(byte[] key) {
        return terminal().isJson() ? with(Json.object(), "key", key).toString() : Texts.escaped(key);
    }
}
