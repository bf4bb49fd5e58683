package dev.kvorum.server.resp.wire;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes replies into buffers, in the protocol version that the connection has chosen. */
public final class RespWriter {

    private static final byte[] NULL_2 = ascii("$-1\r\n");
    private static final byte[] NULL_3 = ascii("_\r\n");
    private static final byte[] OK = ascii("+OK\r\n");
    private static final byte[] ZERO = ascii(":0\r\n");
    private static final byte[] ONE = ascii(":1\r\n");
    private static final int CRLF = '\r' << 8 | '\n';

    /** A long reply goes on in another buffer after this many bytes. */
    public static final int BUFFER_BYTES = 60 << 10;

    private final Supplier<ByteBuf> next;
    private final RespClient client;
    private final Consumer<Answer.Streamed> streams;
    private final byte[] digits = new byte[24];
    private ByteBuf out;

    /**
     * Creates a writer that appends to {@code out}.
     *
     * @param client asked for the protocol version at each reply, because a {@code HELLO} may change it between two
     *     replies in one buffer
     * @param next takes the full buffer away, and gives an empty one
     * @param streams must send this answer after the buffers that {@code next} has taken, and before all others
     */
    public RespWriter(ByteBuf out, RespClient client, Supplier<ByteBuf> next, Consumer<Answer.Streamed> streams) {
        this.streams = streams;
        this.next = next;
        this.out = out;
        this.client = client;
    }

    public void ok() {
        out.writeBytes(OK);
    }

    public void simple(String text) {
        line('+', text);
    }

    /** An error line: a prefix in capitals, a blank, the message. Line breaks in it are replaced by blanks. */
    public void error(String line) {
        client.onError(line);
        line('-', line);
    }

    private void line(char type, String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = bytes[i] == '\r' || bytes[i] == '\n' ? (byte) ' ' : bytes[i];
        }
        out.writeByte(type);
        content(bytes);
    }

    private void content(byte[] bytes) {
        for (int at = 0; at < bytes.length; ) {
            makeRoom();
            int length = Math.min(bytes.length - at, BUFFER_BYTES - out.writerIndex());
            out.writeBytes(bytes, at, length);
            at += length;
        }
        out.writeShort(CRLF);
    }

    private void makeRoom() {
        if (out.writerIndex() >= BUFFER_BYTES) {
            out = next.get();
        }
    }

    public void number(long value) {
        if (value == 0 || value == 1) {
            out.writeBytes(value == 0 ? ZERO : ONE);
        } else {
            header(':', value);
        }
    }

    public void nothing() {
        out.writeBytes(client.version() == 2 ? NULL_2 : NULL_3);
    }

    /** The null that stands for a missing array. */
    public void noArray() {
        out.writeBytes(client.version() == 2 ? ascii("*-1\r\n") : NULL_3);
    }

    public void bulk(byte[] bytes) {
        header('$', bytes.length);
        content(bytes);
    }

    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes human-readable text: as a verbatim string in RESP3, and as a bulk string in RESP2. */
    void verbatim(String text) {
        verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    private void verbatim(String format, byte[] bytes) {
        if (client.version() == 2) {
            bulk(bytes);
            return;
        }
        header('=', bytes.length + 4L);
        out.writeBytes(ascii(format + "   "), 0, 3).writeByte(':');
        content(bytes);
    }

    public void answer(Answer answer) {
        makeRoom();
        boolean isOld = client.version() == 2;
        switch (answer) {
            case Answer.Status(String text) -> simple(text);
            case Answer.Failure(String line) -> error(line);
            case Answer.Int(long value) -> number(value);
            case Answer.Real(double value) -> numeral(',', Numbers.format(value));
            case Answer.BigNumber(String text) -> numeral('(', text);
            case Answer.Bool(boolean value) when isOld -> number(value ? 1 : 0);
            case Answer.Bool(boolean value) -> line('#', value ? "t" : "f");
            case Answer.Bulk(byte[] bytes) -> bulk(bytes);
            case Answer.Verbatim(String format, Answer.Bulk text) -> verbatim(format, text.bytes());
            case Answer.Streamed streamed -> {
                out = next.get();
                streams.accept(streamed);
            }
            case Answer.Nil() -> nothing();
            case Answer.NilArray() -> noArray();
            case Answer.Array(List<Answer> all) -> elements('*', all.size(), all);
            case Answer.Members(List<Answer> all) -> elements(isOld ? '*' : '~', all.size(), all);
            case Answer.Pairs(List<Answer> all) -> elements(isOld ? '*' : '%', all.size() / (isOld ? 1 : 2), all);
        }
    }

    /** Writes what comes before the parts of a streamed answer. */
    public void begin(Answer.Streamed answer) {
        if (answer.type() == '%') {
            map((int) (answer.count() / 2));
        } else {
            header(answer.isString() || client.version() > 2 ? answer.type() : '*', answer.count());
        }
    }

    private void numeral(char type, String text) {
        if (client.version() == 2) {
            bulk(text);
        } else {
            line(type, text);
        }
    }

    private void elements(char type, int count, List<Answer> all) {
        header(type, count);
        all.forEach(this::answer);
    }

    /** Begins a message that answers no command; the elements follow. */
    public void push(int elements) {
        header(client.version() == 2 ? '*' : '>', elements);
    }

    /** Begins an array; the elements follow. */
    public void array(int elements) {
        header('*', elements);
    }

    /** Begins a map; keys and values follow in turn. In version 2 of the protocol it is a flat array. */
    public void map(int entries) {
        header(client.version() == 2 ? '*' : '%', client.version() == 2 ? 2L * entries : entries);
    }

    private void header(char type, long value) {
        int at = digits.length;
        digits[--at] = '\n';
        digits[--at] = '\r';
        long rest = value < 0 ? value : -value;
        do {
            digits[--at] = (byte) ('0' - rest % 10);
            rest /= 10;
        } while (rest != 0);
        if (value < 0) {
            digits[--at] = '-';
        }
        digits[--at] = (byte) type;
        out.writeBytes(digits, at, digits.length - at);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
