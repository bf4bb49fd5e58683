package dev.kvorum.core.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text of a {@code FUNCTION LOAD}, and the functions that it registers. Each character of a string is one byte. */
public record Library(String name, String text, List<Member> functions) {

    /** Redis says this of a function's name too. */
    public static final String BAD_NAME = "Library names can only contain letters, numbers, or underscores(_)"
            + " and must be at least one character long";

    /** Marks the value that stores a bucket's libraries. Calls read it again and again, so links keep it. */
    public static final String CONTENT_TYPE = "application/x-kvorum-libraries";

    /** One function. As in Redis, the case of its name does not matter. */
    public record Member(String name, @Nullable String description, List<String> flags) {}

    public static boolean isName(String name) {
        return !name.isEmpty() && name.chars().allMatch(it -> it == '_' || (it < 128 && Character.isLetterOrDigit(it)));
    }

    public long sizeBytes() {
        long bytes = (long) name.length() + text.length();
        for (Member each : functions) {
            bytes += each.name.length() + (each.description == null ? 0 : each.description.length());
        }
        return bytes;
    }

    public static void writeAll(List<Library> all, WireWriter out) {
        out.putVar(all.size());
        for (Library library : all) {
            write(library.name, out);
            write(library.text, out);
            out.putList(library.functions, function -> write(function, out));
        }
    }

    private static void write(Member function, WireWriter out) {
        write(function.name, out);
        out.putByte(function.description == null ? 0 : 1);
        if (function.description != null) {
            write(function.description, out);
        }
        out.putList(function.flags, flag -> write(flag, out));
    }

    private static void write(String text, WireWriter out) {
        out.putBytes(text.getBytes(ISO_8859_1));
    }

    public static List<Library> readAll(WireReader in) {
        return list(in, () -> new Library(text(in), text(in), list(in, () -> member(in))));
    }

    private static Member member(WireReader in) {
        return new Member(text(in), in.getByte() == 0 ? null : text(in), list(in, () -> text(in)));
    }

    private static String text(WireReader in) {
        return new String(in.getBytes(), ISO_8859_1);
    }

    private static <T> List<T> list(WireReader in, Supplier<T> element) {
        return Stream.generate(element).limit(in.getCount(1)).toList();
    }

    /** Only the name, because the text is a user's data. */
    @Override
    public String toString() {
        return name;
    }
}
