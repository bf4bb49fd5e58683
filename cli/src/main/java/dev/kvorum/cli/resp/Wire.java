package dev.kvorum.cli.resp;

import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One RESP connection. Unlike a client library, it skips a reply that is too large instead of holding it. */
public final class Wire implements AutoCloseable {

    private static final int MAX_SILENCE_MS = 20_000;

    /** A node is silent while it replicates a large value, or takes the snapshot of a large collection. */
    private static final int SILENCE_MS_PER_MIB = 1_000;

    private static final int SLICE_BYTES = 65_536;
    private static final int MAX_LINE_BYTES = 16_384;
    private static final int MAX_DEPTH = 12;
    private static final int MAX_WHOLE_BYTES = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final AtomicLong sentSlices = new AtomicLong();
    private final byte[] buffer = new byte[SLICE_BYTES];
    private int position;
    private int limit;
    private long roomBytes;
    private @Nullable Elements destination;

    public Wire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(MAX_SILENCE_MS);
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        out = new BufferedOutputStream(counted(socket.getOutputStream()), SLICE_BYTES);
    }

    /** Counts only full slices, because the socket takes a short command also if the server has stalled. */
    private OutputStream counted(OutputStream raw) {
        return new FilterOutputStream(raw) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                int at = 0;
                for (; length - at > SLICE_BYTES; at += SLICE_BYTES) {
                    raw.write(bytes, offset + at, SLICE_BYTES);
                    sentSlices.incrementAndGet();
                }
                raw.write(bytes, offset + at, length - at);
            }
        };
    }

    /** Writes on another thread: a server may wait until replies are read, and only reads have a time limit. */
    public void send(List<Words> commands) throws IOException {
        long workMib = commands.stream().mapToLong(Words::workBytes).sum() >> 20;
        socket.setSoTimeout(Math.toIntExact(MAX_SILENCE_MS + SILENCE_MS_PER_MIB * workMib));
        Thread.startVirtualThread(() -> {
            try {
                for (Words command : commands) {
                    command.writeTo(out);
                }
                out.flush();
            } catch (IOException | UncheckedIOException _) {
                close();
            }
        });
    }

    /** The replies to these commands, as the items of one. */
    Reply read(List<Words> commands) throws IOException {
        List<Reply> replies = new ArrayList<>(commands.size());
        for (Words command : commands) {
            replies.add(read(command.roomBytes(), command.destination()));
        }
        return Reply.of(replies);
    }

    /** The next reply, or a message that the server sends by itself. */
    public Reply read() throws IOException {
        return read(Words.MAX_REPLY_BYTES, null);
    }

    private Reply read(int room, @Nullable Elements into) throws IOException {
        roomBytes = room;
        destination = into;
        if (into != null) {
            // An earlier attempt may have been cut off.
            into.clear();
        }
        Reply reply = next(0);
        return roomBytes < 0 ? Reply.TOO_LARGE : reply;
    }

    /** Of RESP3 it knows what {@code HELLO} and tracking use: maps, pushes and the null. */
    private Reply next(int depth) throws IOException {
        require(depth < MAX_DEPTH);
        roomBytes -= Element.WORD_BYTES;
        int mark = nextByte();
        return switch (mark) {
            case '$' -> bulk(length());
            case '*', '>' -> array(length(), depth);
            case '%' -> array(2L * length(), depth);
            case '+', ':' -> new Reply(Reply.Type.VALUE, line(), List.of());
            case '-' -> new Reply(Reply.Type.ERROR, line(), List.of());
            default -> {
                require(mark == '_' && line().length == 0);
                yield Reply.NULL;
            }
        };
    }

    private Reply bulk(int length) throws IOException {
        if (length < 0) {
            return Reply.NULL;
        }
        Reply reply = Reply.DIVERTED;
        if (destination != null && destination.kind() == Kind.STRING && length > MAX_WHOLE_BYTES) {
            for (int left = length; left > 0; left -= Math.min(left, MAX_WHOLE_BYTES / 4)) {
                destination.add(new Element(bytes(Math.min(left, MAX_WHOLE_BYTES / 4))));
            }
        } else if (length > roomBytes) {
            roomBytes = -1;
            skip(length);
        } else if (destination != null && destination.kind() == Kind.LIST) {
            roomBytes += Element.WORD_BYTES;
            destination.add(new Element(bytes(length)));
        } else {
            roomBytes -= length;
            reply = new Reply(Reply.Type.VALUE, bytes(length), List.of());
        }
        skip(2);
        return reply;
    }

    private Reply array(long length, int depth) throws IOException {
        List<Reply> items = new ArrayList<>();
        boolean isDiverted = destination != null && destination.kind() == Kind.LIST;
        for (long i = 0; i < length; i++) {
            Reply item = next(depth + 1);
            if (roomBytes >= 0 && !isDiverted) {
                items.add(item);
            }
        }
        return length < 0 ? Reply.NULL : Reply.of(items);
    }

    private byte[] line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = nextByte(); next != '\r'; next = nextByte()) {
            require(line.size() < MAX_LINE_BYTES);
            line.write(next);
        }
        require(nextByte() == '\n');
        return line.toByteArray();
    }

    /** Negative for a null. */
    private int length() throws IOException {
        int next = nextByte();
        int sign = next == '-' ? -1 : 1;
        long length = 0;
        for (next = sign < 0 ? nextByte() : next; next != '\r'; next = nextByte()) {
            length = 10 * length + next - '0';
            require(next >= '0' && next <= '9' && length <= Integer.MAX_VALUE);
        }
        require(nextByte() == '\n');
        return sign * (int) length;
    }

    private byte[] bytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; ) {
            int count = Math.min(length - at, buffered());
            System.arraycopy(buffer, position, bytes, at, count);
            position += count;
            at += count;
        }
        return bytes;
    }

    private void skip(int length) throws IOException {
        for (int left = length; left > 0; ) {
            int count = Math.min(left, buffered());
            position += count;
            left -= count;
        }
    }

    private int nextByte() throws IOException {
        buffered();
        return buffer[position++] & 0xFF;
    }

    /** Waits for at least one byte, beyond the time limit as long as the server takes what is sent. */
    private int buffered() throws IOException {
        while (position >= limit) {
            long before = sentSlices.get();
            try {
                limit = in.read(buffer);
                position = 0;
            } catch (SocketTimeoutException silence) {
                if (sentSlices.get() == before) {
                    throw silence;
                }
            }
            if (limit < 0) {
                throw new EOFException("the connection was closed");
            }
        }
        return limit - position;
    }

    private static void require(boolean holds) throws ProtocolException {
        if (!holds) {
            throw new ProtocolException("the answer is not RESP; check the port, and whether it wants TLS");
        }
    }

    @Override
    public void close() {
        try (socket) {
            // Otherwise TLS would wait for a blocked write, to send its closing notice behind it.
            socket.setSoLinger(true, 0);
        } catch (IOException _) {
            // It is closed already.
        }
    }
}
