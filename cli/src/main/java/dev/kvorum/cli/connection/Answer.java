package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.net.http.HttpHeaders;

/** What a node has answered. */
@SuppressWarnings("ArrayRecordComponent")
public record Answer(int status, HttpHeaders headers, byte[] body) {

    public String text() {
        return new String(body, UTF_8);
    }

    /** The stable code of a refusal, or "". */
    public String code() {
        return Json.text(Json.parse(text()), "code");
    }

    /** The sentence of a refusal. */
    public String detail() {
        return Json.parse(text()).path("detail").asText("the answer has the status " + status);
    }

    /** The document of a success. A refusal ends the command with its detail. */
    public JsonNode json() {
        if (status >= 300) {
            throw new FailedException(detail());
        }
        JsonNode document = Json.parse(text());
        if (document.isMissingNode()) {
            throw new FailedException("the answer is not JSON; is this the address of a Kvorum node?");
        }
        return document;
    }
}
