package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.format.Pair;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** One RESP2 connection. Unlike a client library, it skips a reply that is too large instead of holding it. */
final class Wire implements AutoCloseable {

    static final String TOO_LARGE =
            "it is larger than 256 MB, counting 16 extra bytes for each element, name and score";

    private static final int MAX_SILENCE_MS = 20_000;

    /** A node is silent while it replicates a large value, or takes the snapshot of a large collection. */
    private static final int SILENCE_MS_PER_MIB = 1_000;

    private static final int SLICE_BYTES = 65_536;
    private static final int MAX_LINE_BYTES = 16_384;
    private static final int MAX_DEPTH = 8;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final AtomicLong sentSlices = new AtomicLong();
    private long roomBytes;

    Wire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(MAX_SILENCE_MS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(patient(socket.getInputStream()), SLICE_BYTES);
        out = new BufferedOutputStream(counted(socket.getOutputStream()), SLICE_BYTES);
    }

    /** Waits beyond the time limit as long as the server takes what is sent. */
    private InputStream patient(InputStream raw) {
        return new FilterInputStream(raw) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                while (true) {
                    long before = sentSlices.get();
                    try {
                        return raw.read(into, offset, length);
                    } catch (SocketTimeoutException silence) {
                        if (sentSlices.get() == before) {
                            throw silence;
                        }
                    }
                }
            }
        };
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
    void send(List<Words> commands) throws IOException {
        long workMib = commands.stream().mapToLong(Words::workBytes).sum() >> 20;
        socket.setSoTimeout(Math.toIntExact(MAX_SILENCE_MS + SILENCE_MS_PER_MIB * workMib));
        Thread.startVirtualThread(() -> {
            try {
                for (Words command : commands) {
                    command.writeTo(out);
                }
                out.flush();
            } catch (IOException _) {
                close();
            }
        });
    }

    /** The next replies, as the items of one. */
    Reply read(int count) throws IOException {
        List<Reply> replies = new ArrayList<>();
        while (replies.size() < count) {
            roomBytes = Pair.MAX_BYTES;
            Reply reply = next(0);
            replies.add(roomBytes < 0 ? new Reply(Reply.Type.ERROR, TOO_LARGE.getBytes(UTF_8), List.of()) : reply);
        }
        return Reply.of(replies);
    }

    private Reply next(int depth) throws IOException {
        require(depth < MAX_DEPTH);
        roomBytes -= Pair.PART_BYTES;
        int mark = nextByte();
        require("+:-$*".indexOf(mark) >= 0);
        Reply line = new Reply(mark == '-' ? Reply.Type.ERROR : Reply.Type.VALUE, line(), List.of());
        if (mark != '$' && mark != '*') {
            return line;
        }
        int length = length(line);
        return length < 0 ? Reply.NULL : mark == '$' ? bulk(length) : array(length, depth);
    }

    private Reply bulk(int length) throws IOException {
        roomBytes -= length;
        byte[] bytes = in.readNBytes(roomBytes < 0 ? 0 : length);
        in.skipNBytes(2L + length - bytes.length);
        return new Reply(Reply.Type.VALUE, bytes, List.of());
    }

    private Reply array(int length, int depth) throws IOException {
        List<Reply> items = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            Reply item = next(depth + 1);
            if (roomBytes >= 0) {
                items.add(item);
            }
        }
        return Reply.of(items);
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

    private int nextByte() throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException("the connection was closed");
        }
        return next;
    }

    private static int length(Reply line) throws ProtocolException {
        try {
            return Integer.parseInt(line.text());
        } catch (NumberFormatException _) {
            throw new ProtocolException("a length in the answer is not a number");
        }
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
