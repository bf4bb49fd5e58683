package dev.kvorum.server.web;

import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** The OpenAPI file of an HTTP port, from the jar. May be used on any thread. */
public final class OpenApi {

    public static final OpenApi CLIENTS = new OpenApi("/openapi.yaml");
    public static final OpenApi ADMIN = new OpenApi("/admin-openapi.yaml");

    private final byte[] yaml;

    private OpenApi(String resource) {
        try (InputStream in = Objects.requireNonNull(OpenApi.class.getResourceAsStream(resource), resource)) {
            yaml = in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public void send(HttpServerRequest request) {
        Answers.send(request, 200, "application/yaml", yaml);
    }
}
