package dev.kvorum.cli.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One command, and how its reply is read. It has no {@code toString}, since it may hold a password. */
public final class Words {

    /** More than any element that a bucket takes. */
    static final int MAX_REPLY_BYTES = 32 << 20;

    private static final byte[] END = {'\r', '\n'};

    /** Each is a byte array, or the {@link Elements} of a string. */
    private final List<Object> all = new ArrayList<>();

    private long workBytes;
    private int roomBytes = MAX_REPLY_BYTES;
    private @Nullable Elements destination;

    /** Takes byte arrays and the elements of a string as they are, and anything else as its text. */
    public static Words of(Object... words) {
        return new Words().and(Arrays.asList(words));
    }

    /** The command that logs in, or none without a password. */
    public static List<Words> login(String user, String password) {
        return password.isEmpty()
                ? List.of()
                : List.of(user.isEmpty() ? of("AUTH", password) : of("AUTH", user, password));
    }

    public Words and(List<?> more) {
        for (Object word : more) {
            if (word instanceof Elements string) {
                all.add(string);
                workBytes += string.bytes();
            } else {
                byte[] bytes =
                        word instanceof byte[] given ? given : word.toString().getBytes(UTF_8);
                all.add(bytes);
                workBytes += bytes.length;
            }
        }
        return this;
    }

    /** This command as the arguments of another. */
    Words behind(List<Object> prefix) {
        Words whole = new Words().and(prefix).and(all).within(roomBytes);
        whole.workBytes = workBytes;
        whole.destination = destination;
        return whole;
    }

    /** Notes that the reply will have at least this size. */
    public Words expecting(long bytes) {
        workBytes += bytes;
        return this;
    }

    /** A larger reply is skipped, and {@link Reply#isTooLarge}. */
    public Words within(int bytes) {
        roomBytes = bytes;
        return this;
    }

    /**
     * Diverts a reply of any size. A list gets each string of the reply. A string gets the slices of a string above 1
     * MiB. The reply keeps the rest.
     */
    public Words into(Elements elements) {
        destination = elements;
        return this;
    }

    /** What the server must store or collect before it answers. */
    public long workBytes() {
        return workBytes;
    }

    int roomBytes() {
        return roomBytes;
    }

    @Nullable
    Elements destination() {
        return destination;
    }

    void writeTo(OutputStream out) throws IOException {
        head('*', all.size(), out);
        for (Object word : all) {
            if (word instanceof Elements string) {
                head('$', string.bytes(), out);
                for (Element slice : string) {
                    out.write(slice.name());
                }
            } else if (word instanceof byte[] bytes) {
                head('$', bytes.length, out);
                out.write(bytes);
            }
            out.write(END);
        }
    }

    private static void head(char mark, long length, OutputStream out) throws IOException {
        out.write((String.valueOf(mark) + length + "\r\n").getBytes(UTF_8));
    }
}
