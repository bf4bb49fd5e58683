package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.output.Json;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that works in one bucket. */
abstract class BucketCommand extends Subcommand {

    @Option(
            names = {"-b", "--bucket"},
            paramLabel = "NAME",
            description = "The bucket, or NAME:N for a database of a Redis bucket. Default: the one that a Redis"
                    + " client with the same credentials uses.")
    @Nullable
    String bucket;

    final String bucket() {
        if (bucket == null) {
            bucket = connection().defaultBucket();
            String user = connection().login().user();
            terminal().note("Using the bucket " + bucket + (user.isEmpty() ? "" : " as the user " + user) + ".");
        }
        return bucket;
    }

    final Request request(String method, String belowBucket) {
        return Request.door(method, "/v1/buckets/" + Request.escape(bucket()) + "/" + belowBucket);
    }

    /** The bytes that a node's document has in this field, or in its twin for Base64. */
    static byte[] bytes(JsonNode document, String field) {
        return document.has(field)
                ? Json.text(document, field).getBytes(UTF_8)
                : Base64.getDecoder().decode(Json.text(document, field + "Base64"));
    }

    /** The reverse of {@link #bytes}. */
    static ObjectNode with(ObjectNode document, String field, byte[] bytes) {
        return Texts.of(bytes)
                .map(text -> document.put(field, text))
                .orElseGet(() -> document.put(field + "Base64", bytes));
    }

    final InputStream open(String file) throws IOException {
        if (file.equals("-")) {
            return terminal().streams().in();
        }
        return new FileInputStream(file);
    }
}
