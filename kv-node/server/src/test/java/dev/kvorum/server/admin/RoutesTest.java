package dev.kvorum.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.OpenApiFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RoutesTest {

    private static final Path PAGE = Path.of("../../docs/reference/admin-api.md");
    private static final Pattern REQUEST = Pattern.compile("`(GET|POST|PUT|PATCH|DELETE) ([^` ]+)`");

    @Test
    void theOpenApiFileHasExactlyTheRoutesAndRolesOfTheTable() throws IOException {
        List<String> described = OpenApiFile.operations(
                "admin-openapi.yaml",
                (route, fields) ->
                        route + " " + fields.getString("x-role", "anyone").toUpperCase(Locale.ROOT));
        assertThat(Routes.ALL)
                .map(route -> route.method() + " " + route.path() + " " + route.caller())
                .containsExactlyInAnyOrderElementsOf(described);
    }

    @Test
    void theReferenceNamesExactlyTheRoutesOfTheTable() throws IOException {
        List<String> documented = REQUEST.matcher(Files.readString(PAGE))
                .results()
                .map(RoutesTest::row)
                .distinct()
                .toList();
        assertThat(Routes.ALL)
                .map(route -> route.method() + " " + route.path() + " " + route.caller())
                .as("the table, held against each `METHOD path` in %s", PAGE)
                .containsExactlyInAnyOrderElementsOf(documented);
    }

    @Test
    void aPlaceholderStandsForOneSegment() {
        assertThat(pathsAt("/admin/v1/members/5b1f/lost")).containsExactly("/admin/v1/members/{id}/lost");
        assertThat(pathsAt("/admin/v1/buckets/"))
                .containsExactly("/admin/v1/buckets/{name}", "/admin/v1/buckets/{name}");
        assertThat(pathsAt("/admin/v1/members/a/b/lost")).isEmpty();
        assertThat(pathsAt("/admin/v1/members/lost")).isEmpty();
    }

    /** The page says that paths without a leading slash are below /admin/v1/, and which role those need. */
    private static String row(MatchResult request) {
        String path = request.group(2).startsWith("/") ? request.group(2) : "/admin/v1/" + request.group(2);
        boolean looks = request.group(1).equals("GET") ? !path.endsWith("/invitation") : path.endsWith("/ring/plans");
        Route.Caller role = looks ? Route.Caller.VIEW : Route.Caller.FULL;
        Route.Caller caller = path.startsWith("/admin/") ? role : Route.Caller.ANYONE;
        return request.group(1) + " " + path + " " + caller;
    }

    private static List<String> pathsAt(String asked) {
        return Routes.ALL.stream()
                .filter(route -> route.isAt(asked))
                .map(Route::path)
                .toList();
    }
}
