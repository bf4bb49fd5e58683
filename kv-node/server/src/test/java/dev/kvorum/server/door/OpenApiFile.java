package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads an OpenAPI file of the server, and checks that its references lead somewhere. */
public final class OpenApiFile {

    private static final Pattern REFERENCE = Pattern.compile("\\$ref: '#([^']*)'");

    private OpenApiFile() {}

    /** One row for each operation, made from its {@code METHOD path} and its fields. */
    public static List<String> operations(String name, BiFunction<String, JsonObject, String> row) throws IOException {
        String text = Files.readString(Path.of("src/main/resources", name));
        var file = new JsonObject(Json.encode(new Load(LoadSettings.builder().build()).loadFromString(text)));
        assertThat(REFERENCE.matcher(text).results().map(reference -> reference.group(1)))
                .isNotEmpty()
                .allMatch(pointer -> JsonPointer.from(pointer).queryJson(file) != null);
        List<String> rows = new ArrayList<>();
        for (String path : file.getJsonObject("paths").fieldNames()) {
            JsonObject item = file.getJsonObject("paths").getJsonObject(path);
            item.fieldNames().stream()
                    .filter(field -> !field.equals("parameters"))
                    .map(method -> row.apply(method.toUpperCase(Locale.ROOT) + " " + path, item.getJsonObject(method)))
                    .forEach(rows::add);
        }
        return rows;
    }
}
