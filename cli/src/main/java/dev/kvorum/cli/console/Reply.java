package dev.kvorum.cli.console;

import dev.kvorum.cli.output.Json;

/** An answer to the browser. */
record Reply(int status, String contentType, String body) {

    /** The type is never a node's own, so that nothing from the cluster can be taken for a page or a script. */
    static Reply json(int status, String body) {
        return new Reply(status, "application/json", body);
    }

    static Reply refusal(int status, String detail) {
        return json(status, Json.object().put("detail", detail).toString());
    }
}
