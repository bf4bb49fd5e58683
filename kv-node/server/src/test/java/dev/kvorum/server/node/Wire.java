package dev.kvorum.server.node;

import static dev.kvorum.server.net.Http2Client.frame;

import dev.kvorum.server.door.RespText;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A client for a node's doors that sends whatever it is given, unlike real clients. Each call uses a new connection.
 * Strings stand for bytes, in Latin-1.
 */
record Wire(String host) {

    private static final int HTTP_PORT = 8080;
    private static final int RESP_PORT = 6379;
    private static final int PATIENCE_MS = 60_000;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int PRIORITY = 32;

    /** An HTTP request; the body must fit into one frame of HTTP/2. */
    record Request(String method, String path, List<Map.Entry<String, String>> headers, String body) {
        static Request get(String path) {
            return new Request("GET", path, List.of(), "");
        }
    }

    /** An HTTP answer, with the names of headers in lower case. The status is 0 if the stream was reset instead. */
    record Answer(int status, Map<String, String> headers, String body) {}

    /** Sends one RESP command, and returns the raw reply. */
    String resp(List<String> words) throws IOException {
        return exchange(RESP_PORT, RespText.command(words) + "QUIT\r\n").replaceFirst("\\+OK\r\n\\z", "");
    }

    /** The same for a command that may block. A node that stalls meanwhile refuses it. */
    String respAndEndSending(List<String> words) throws IOException {
        try (Socket socket = connected(RESP_PORT)) {
            socket.getOutputStream().write(bytes(RespText.command(words)));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    Answer http1(Request request) throws IOException {
        StringBuilder text = new StringBuilder(request.method() + " " + request.path() + " HTTP/1.1\r\nHost: x\r\n");
        request.headers().forEach(header -> text.append(header.getKey() + ": " + header.getValue() + "\r\n"));
        text.append("Connection: close\r\nContent-Length: " + request.body().length() + "\r\n\r\n" + request.body());
        String[] parts = exchange(HTTP_PORT, text.toString()).split("\r\n\r\n", 2);
        if (parts.length < 2) {
            throw new IOException("the connection was closed after \"" + parts[0] + "\"");
        }
        String[] lines = parts[0].split("\r\n", -1);
        Map<String, String> headers = new TreeMap<>();
        for (int i = 1; i < lines.length; i++) {
            String[] header = lines[i].split(": ", 2);
            headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
        }
        return new Answer(Integer.parseInt(lines[0].split(" ", 3)[1]), headers, parts[1]);
    }

    Answer http2(Request request) throws IOException, Http2Exception {
        try (Socket socket = connected(HTTP_PORT)) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.writeBytes(bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
            // Open the windows of flow control to 16 MiB, so that no answer has to wait.
            out.writeBytes(frame(SETTINGS, 0, 0, new byte[] {0, 4, 1, 0, 0, 0}));
            out.writeBytes(frame(WINDOW_UPDATE, 0, 0, new byte[] {1, 0, 0, 0}));
            out.writeBytes(frame(HEADERS, END_HEADERS, 1, head(request)));
            out.writeBytes(frame(DATA, END_STREAM, 1, bytes(request.body())));
            socket.getOutputStream().write(out.toByteArray());
            return answer(new DataInputStream(new BufferedInputStream(socket.getInputStream())));
        }
    }

    private static byte[] head(Request request) throws Http2Exception {
        var headers = new DefaultHttp2Headers(false);
        headers.method(request.method()).scheme("http").authority("x").path(request.path());
        request.headers().forEach(header -> headers.add(header.getKey(), header.getValue()));
        var block = Unpooled.buffer();
        try (var encoder = new DefaultHttp2HeadersEncoder()) {
            encoder.encodeHeaders(1, headers, block);
        }
        return bytes(block.toString(StandardCharsets.ISO_8859_1));
    }

    private static Answer answer(DataInputStream in) throws IOException, Http2Exception {
        Map<String, String> headers = new TreeMap<>();
        StringBuilder body = new StringBuilder();
        for (boolean ended = false; !ended; ) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xFF;
            int flags = in.readByte();
            in.skipNBytes(Integer.BYTES);
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if (type == HEADERS) {
                new DefaultHttp2HeadersDecoder()
                        .decodeHeaders(1, Unpooled.wrappedBuffer(payload).skipBytes((flags & PRIORITY) == 0 ? 0 : 5))
                        .forEach(header -> headers.put("" + header.getKey(), "" + header.getValue()));
            }
            body.append(type == DATA ? new String(payload, StandardCharsets.ISO_8859_1) : "");
            ended = type == RESET || type == GO_AWAY || (type <= HEADERS && (flags & END_STREAM) != 0);
        }
        return new Answer(Integer.parseInt(headers.getOrDefault(":status", "0")), headers, body.toString());
    }

    private String exchange(int port, String request) throws IOException {
        try (Socket socket = connected(port)) {
            socket.getOutputStream().write(bytes(request));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private Socket connected(int port) throws IOException {
        Socket socket = new Socket(host, port);
        socket.setSoTimeout(PATIENCE_MS);
        // Close with a reset, or a long search would use up the ports with connections in TIME_WAIT.
        socket.setSoLinger(true, 0);
        return socket;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
