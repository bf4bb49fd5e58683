package dev.kvorum.server.net;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * An HTTP/2 client with large windows that sends nothing while it reads. The window updates of an ordinary client would
 * hide a stalled response, because the server flushes after each read.
 */
public final class Http2Client {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int CANCEL = 8;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW_BYTES = 1 << 30;

    private final DataOutputStream out;
    private final DataInputStream in;
    private int nextStream = 1;

    public Http2Client(Socket socket) throws IOException {
        socket.setSoTimeout(10_000);
        socket.setReceiveBufferSize(65_536);
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        in = new DataInputStream(socket.getInputStream());
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        send(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6)
                        .putShort(INITIAL_WINDOW_SIZE)
                        .putInt(WINDOW_BYTES)
                        .array());
        send(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW_BYTES).array());
    }

    /** The path must be shorter than 127 bytes. */
    public void get(String path) throws IOException {
        begin("GET", path);
        out.flush();
    }

    /** Sends a whole request without a body, and gives it up. */
    public void putAndReset(String path) throws IOException {
        int stream = nextStream;
        begin("PUT", path);
        send(RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt(CANCEL).array());
        out.flush();
    }

    private void begin(String method, String path) throws IOException {
        var block = new ByteArrayOutputStream();
        for (String header : List.of(":method " + method, ":scheme https", ":authority node", ":path " + path)) {
            block.write(0);
            for (String literal : header.split(" ", 2)) {
                block.write(literal.length());
                block.writeBytes(literal.getBytes(StandardCharsets.US_ASCII));
            }
        }
        send(HEADERS, END_HEADERS | END_STREAM, nextStream, block.toByteArray());
        nextStream += 2;
    }

    /** Reads until so many responses have ended, and returns the bytes of their bodies. */
    public long readResponses(int count) throws IOException {
        long bodyBytes = 0;
        int ended = 0;
        while (ended < count) {
            int lengthAndType = in.readInt();
            int length = lengthAndType >>> 8;
            int type = lengthAndType & 0xff;
            int flags = in.readByte();
            in.skipNBytes(4L + length);
            bodyBytes += type == DATA ? length : 0;
            ended += type <= HEADERS ? flags & END_STREAM : 0;
        }
        return bodyBytes;
    }

    private void send(int type, int flags, int stream, byte[] payload) throws IOException {
        out.write(frame(type, flags, stream, payload));
    }

    /** The bytes of one HTTP/2 frame. */
    public static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }
}
