package dev.kvorum.keys;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A field of a YAML mapping. Values stay text, so that {@code 007} does not become 7.
 *
 * @param line counted from 1
 * @param scalar null if the value is a list or a mapping
 * @param items the scalar, or those of a flat list; empty for anything else
 */
public record YamlField(int line, @Nullable String scalar, List<String> items) {

    private static final int MAX_CHARACTERS = 65_536;

    /** The parts of the library's messages that never quote the file, in which a secret may have been pasted. */
    private static final Pattern SAFE_CAUSE =
            Pattern.compile("\\w+ \\w+ are not allowed here|could not find expected ':'"
                    + "|found unexpected end of stream|expected (',' or '.'|<block end>|the node content)");

    public static YamlField of(int line, String scalar) {
        return new YamlField(line, scalar, List.of(scalar));
    }

    /**
     * Reads a mapping, or throws {@link InvalidKeys}. It reads the parser's events and refuses aliases, so that neither
     * nesting nor references can exhaust the stack or the heap.
     */
    public static Map<String, YamlField> readAll(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new InvalidKeys("it is longer than " + MAX_CHARACTERS + " characters");
        }
        Iterator<Event> events = events(text).iterator();
        Map<String, YamlField> fields = new HashMap<>();
        if (!events.hasNext()) {
            return fields;
        }
        Event root = events.next();
        if (!(root instanceof MappingStartEvent)) {
            throw notAField(root);
        }
        for (Event key = events.next(); !(key instanceof CollectionEndEvent); key = events.next()) {
            // Without a space after the colon, YAML would take name and value for one unknown name.
            if (!(key instanceof ScalarEvent name) || !name.getValue().matches("[^:]+")) {
                throw notAField(key);
            }
            YamlField former = fields.put(name.getValue(), value(line(key), events));
            if (former != null) {
                throw new InvalidKeys("line " + line(key) + " repeats the field of line " + former.line);
            }
        }
        return fields;
    }

    /** An error about this field's value. */
    public InvalidKeys invalid(String why) {
        return new InvalidKeys(why + " (line " + line + ")");
    }

    private static YamlField value(int line, Iterator<Event> events) {
        Event first = events.next();
        if (first instanceof ScalarEvent scalar) {
            return of(line, scalar.getValue());
        }
        List<String> items = new ArrayList<>();
        boolean isFlatList = !(first instanceof MappingStartEvent);
        for (int depth = 1; depth > 0; ) {
            switch (events.next()) {
                case ScalarEvent item -> items.add(item.getValue());
                case CollectionEndEvent _ -> depth--;
                default -> {
                    depth++;
                    isFlatList = false;
                }
            }
        }
        return new YamlField(line, null, isFlatList ? List.copyOf(items) : List.of());
    }

    /** The scalars of the only document, and the starts and ends of its collections. */
    private static List<Event> events(String text) {
        List<Event> events = new ArrayList<>();
        // The library fails if a surrogate pair crosses the end of its buffer.
        LoadSettings whole =
                LoadSettings.builder().setBufferSize(text.length() + 1).build();
        try {
            for (Event event : new Parse(whole).parseString(text)) {
                switch (event) {
                    case AliasEvent _ ->
                        throw new InvalidKeys("line " + line(event)
                                + " has an alias, which is not supported; quote a value that begins with *");
                    case DocumentStartEvent _
                    when !events.isEmpty() ->
                        throw new InvalidKeys("line " + line(event) + " begins a second YAML document");
                    case ScalarEvent _, CollectionStartEvent _, CollectionEndEvent _ -> events.add(event);
                    default -> {}
                }
            }
            return events;
        } catch (MarkedYamlEngineException e) {
            Matcher cause = SAFE_CAUSE.matcher(e.getProblem());
            throw notYaml(
                    e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1),
                    cause.lookingAt()
                            ? cause.group()
                            : "unexpected character; quote the value, and indent with spaces");
        } catch (ReaderException e) {
            String before = text.substring(0, Math.max(0, text.indexOf(e.getCodePoint())));
            throw notYaml(before.split("\n", -1).length, "control characters are not allowed");
        } catch (YamlEngineException | IllegalArgumentException e) {
            throw new InvalidKeys("it is not valid YAML; check its directives and escape sequences");
        }
    }

    private static InvalidKeys notYaml(int line, String cause) {
        return new InvalidKeys("line " + line + " is not valid YAML: " + cause);
    }

    private static InvalidKeys notAField(Event event) {
        return new InvalidKeys("line " + line(event) + " is not like name: value");
    }

    private static int line(Event event) {
        return event.getStartMark().orElseThrow().getLine() + 1;
    }
}
