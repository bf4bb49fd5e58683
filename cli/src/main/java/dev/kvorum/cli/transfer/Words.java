package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One command. It has no {@code toString}, since it may hold a password. */
final class Words {

    private static final byte[] END = {'\r', '\n'};

    private final List<byte[]> all = new ArrayList<>();
    private long replyBytes;

    /** Takes byte arrays as they are, and anything else as its text. */
    static Words of(Object... words) {
        return new Words().and(Arrays.asList(words));
    }

    /** The command that logs in, or none without a password. */
    static List<Words> login(String user, String password) {
        return password.isEmpty()
                ? List.of()
                : List.of(user.isEmpty() ? of("AUTH", password) : of("AUTH", user, password));
    }

    Words and(List<?> more) {
        more.forEach(word ->
                all.add(word instanceof byte[] bytes ? bytes : word.toString().getBytes(UTF_8)));
        return this;
    }

    /** Notes that the reply will have at least this size. */
    Words expecting(long bytes) {
        replyBytes = bytes;
        return this;
    }

    /** What the server must store or collect before it answers. */
    long workBytes() {
        return replyBytes + all.stream().mapToLong(word -> word.length).sum();
    }

    void writeTo(OutputStream out) throws IOException {
        out.write(("*" + all.size() + "\r\n").getBytes(UTF_8));
        for (byte[] word : all) {
            out.write(("$" + word.length + "\r\n").getBytes(UTF_8));
            out.write(word);
            out.write(END);
        }
    }
}
