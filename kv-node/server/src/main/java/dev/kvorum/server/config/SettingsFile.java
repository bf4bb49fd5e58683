package dev.kvorum.server.config;

import java.io.ByteArrayInputStream;
import java.io.CharArrayWriter;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Reads a {@code kv-node.yaml} and keeps each value as it was written. If values were parsed as numbers, the zone 1.10
 * would become 1.1.
 */
final class SettingsFile {

    private SettingsFile() {}

    /** The text of each setting in the file; empty for a setting without a value. */
    static Map<String, String> read(Path file) {
        Map<String, String> lines = new LinkedHashMap<>();
        parsed(file).forEach((key, value) -> lines.put(String.valueOf(key), scalar(String.valueOf(key), value, file)));
        return lines;
    }

    private static Map<?, ?> parsed(Path file) {
        try {
            Object document = load(text(file));
            if (document.equals("")) {
                return Map.of();
            }
            if (document instanceof Map<?, ?> map) {
                return map;
            }
            throw new InvalidConfiguration(file + " holds no settings; write lines of the form \"key: value\"");
        } catch (MarkedYamlEngineException e) {
            String line = e.getProblemMark()
                    .map(mark -> " line " + (mark.getLine() + 1))
                    .orElse("");
            throw new InvalidConfiguration(file + line + " is not valid YAML: " + e.getProblem());
        } catch (YamlEngineException e) {
            throw new InvalidConfiguration(file + " is not valid YAML: " + firstLine(String.valueOf(e.getMessage())));
        }
    }

    private static Object load(String text) {
        LoadSettings asWritten = LoadSettings.builder()
                .setSchema(new FailsafeSchema())
                // The YAML library needs a constructor for null when a file is empty, and the failsafe schema has none.
                .setTagConstructors(Map.of(Tag.NULL, nothing -> ""))
                // It fails if a surrogate pair crosses the end of its buffer.
                .setBufferSize(text.length() + 1)
                .build();
        return new Load(asWritten).loadFromString(text);
    }

    /** Reads UTF-8, or UTF-16 and UTF-32 with the byte order mark that editors write. */
    private static String text(Path file) {
        CharArrayWriter text = new CharArrayWriter();
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            reader.transferTo(text);
            return text.toString();
        } catch (CharacterCodingException e) {
            throw new InvalidConfiguration(file + " is not in UTF-8; save it in that encoding");
        } catch (IOException e) {
            throw new InvalidConfiguration(
                    file + " cannot be read (" + e + "); name the file with --config or KVORUM_CONFIG");
        }
    }

    private static String scalar(String key, @Nullable Object value, Path file) {
        return switch (value) {
            case null -> "";
            case String text -> text.equals("null") || text.equals("~") ? "" : text;
            case Object other ->
                throw new InvalidConfiguration(
                        key + " is \"" + other + "\" in " + file + "; use a plain value, not a list or a map");
        };
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}
