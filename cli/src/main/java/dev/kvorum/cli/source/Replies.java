package dev.kvorum.cli.source;

import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the reads of small and of large values share. */
final class Replies {

    static final String HIDDEN = "it was written and deleted at the same time, and is left out";

    private Replies() {}

    static String siblings(long count) {
        return "it has " + count + " siblings, and only the newest is exported";
    }

    /** The elements in the reply that shows a whole value, unless it lacks a part of a stream. */
    static Optional<List<Element>> whole(Kind kind, Reply value) {
        return switch (kind) {
            case STRING, LIBRARY -> Optional.of(value.isNull() ? List.of() : List.of(new Element(value.bytes())));
            case LIST, SET, HASH, ZSET -> Optional.of(elements(kind, value));
            case STREAM -> StreamRead.ofFull(value);
        };
    }

    static String uncopied(Reply type) {
        return "its type " + Texts.escaped(type.bytes()) + " cannot be copied";
    }

    static Words size(byte[] key, Kind kind) {
        String command = switch (kind) {
            case STRING, LIBRARY -> "STRLEN";
            case LIST -> "LLEN";
            case SET -> "SCARD";
            case HASH -> "HLEN";
            case ZSET -> "ZCARD";
            case STREAM -> "XLEN";
        };
        return Words.of(command, key);
    }

    /** The elements in a flat array, where a value or score follows each name. */
    static List<Element> elements(Kind kind, Reply array) {
        List<Element> elements = new ArrayList<>();
        int width = kind == Kind.HASH || kind == Kind.ZSET ? 2 : 1;
        for (int i = 0; i + width <= array.items().size(); i += width) {
            byte[] name = array.item(i).bytes();
            elements.add(
                    width == 1
                            ? new Element(name)
                            : new Element(name, array.item(i + 1).bytes()));
        }
        return elements;
    }

    static Words fieldExpiries(byte[] key, List<Element> fields) {
        return Words.of("HPEXPIRETIME", key, "FIELDS", fields.size())
                .and(fields.stream().map(Element::name).toList());
    }

    /** Leaves out the fields that have gone since they were read. */
    static List<Element> withExpiries(List<Element> fields, Reply expiries) {
        List<Element> kept = new ArrayList<>();
        for (int i = 0; i < expiries.items().size(); i++) {
            long atMs = expiries.item(i).number();
            if (atMs >= Pair.NEVER) {
                kept.add(Element.field(fields.get(i).name(), fields.get(i).value(), atMs));
            }
        }
        return kept;
    }
}
