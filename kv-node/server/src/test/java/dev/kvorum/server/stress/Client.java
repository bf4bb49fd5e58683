package dev.kvorum.server.stress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One RESP or HTTP connection. Answers may have gigabytes, so it keeps only errors and the ids of {@link Jobs}. */
final class Client implements AutoCloseable {

    static final int RESP = 6379;
    static final int HTTP = 8080;
    static final int ADMIN = 9600;
    private static final int PATIENCE_MS = 30_000;

    final List<String> errors = new ArrayList<>();
    final List<String> jobs = new ArrayList<>();
    private final Socket socket = new Socket();
    private final InputStream in;
    private final OutputStream out;

    Client(String host, int port) throws IOException {
        // Otherwise the kernel would take a slow reader's replies off the node's hands.
        socket.setReceiveBufferSize(65_536);
        socket.setSoTimeout(PATIENCE_MS);
        socket.setTcpNoDelay(true);
        socket.setSoLinger(true, 0);
        socket.connect(new InetSocketAddress(host, port), PATIENCE_MS);
        in = new BufferedInputStream(socket.getInputStream(), 32_768);
        out = new BufferedOutputStream(socket.getOutputStream(), 32_768);
    }

    static Client of(String host, Bucket bucket) throws IOException {
        Client client = new Client(host, RESP);
        client.require(List.of("KV.BUCKET", bucket.settings.name()));
        return client;
    }

    String require(List<String> command) throws IOException {
        send(List.of(command));
        String reply = reply();
        assertThat(reply).as("%s on a quiet node", command.getFirst()).doesNotStartWith("-");
        return reply;
    }

    void send(List<List<String>> commands) throws IOException {
        for (List<String> words : commands) {
            write("*" + words.size() + "\r\n");
            for (String word : words) {
                write("$" + word.length() + "\r\n");
                write(word);
                write("\r\n");
            }
        }
        out.flush();
    }

    boolean hasReply() throws IOException {
        return in.available() > 0;
    }

    /** Reads a whole reply, and returns its first line. */
    String reply() throws IOException {
        String line = line();
        switch (line.charAt(0)) {
            case '-' -> errors.add(line);
            case '$' -> bulk(line.equals("$-1") ? 0 : Integer.parseInt(line.substring(1)) + 2);
            case '*' -> {
                for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
                    reply();
                }
            }
            default -> {}
        }
        return line;
    }

    private void bulk(int sizeBytes) throws IOException {
        String start = new String(in.readNBytes(Math.min(sizeBytes, Jobs.SMALL_BYTES)), StandardCharsets.ISO_8859_1);
        in.skipNBytes(sizeBytes - start.length());
        if (start.startsWith(Jobs.MARK)) {
            jobs.add(start.strip());
        }
    }

    void request(String method, String path, List<String> body) throws IOException {
        int length = body.stream().mapToInt(String::length).sum();
        write(method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + length + "\r\n\r\n");
        for (String part : body) {
            write(part);
        }
        out.flush();
    }

    /** Returns the start of the body; null if the connection takes no further request, as after a watch. */
    @Nullable
    String response() throws IOException {
        String status = line();
        Map<String, String> headers = new HashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] header = line.toLowerCase(Locale.ROOT).split(": ", 2);
            headers.put(header[0], header[1]);
        }
        int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
        String body = new String(in.readNBytes(Math.min(length, 262_144)), StandardCharsets.ISO_8859_1);
        in.skipNBytes(length - body.length());
        if (!status.matches("HTTP/1.1 [23].*")) {
            errors.add(status + " " + body);
        }
        return headers.containsKey("transfer-encoding") || headers.containsValue("close") ? null : body;
    }

    private void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the node has closed the connection");
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
