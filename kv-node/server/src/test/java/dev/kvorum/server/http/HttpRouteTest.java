package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.OpenApiFile;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HttpRouteTest {

    @Test
    void theOpenApiFileHasExactlyTheRoutesOfTheTable() throws IOException {
        assertThat(Stream.of(HttpRoute.values()).map(HttpRoute::action))
                .containsExactlyInAnyOrderElementsOf(OpenApiFile.operations("openapi.yaml", (route, _) -> route));
    }
}
