package dev.kvorum.e2e;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One blocking connection to a node over the Redis protocol (RESP), for use by one thread at a time. */
final class RespClient implements AutoCloseable {

    static final int PORT = 6379;

    /** An error reply of the server. */
    static final class ErrorReply extends IOException {

        private static final long serialVersionUID = 1L;

        ErrorReply(String line) {
            super(line);
        }
    }

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private @Nullable Binding binding;

    RespClient(String host, Duration timeout) throws IOException {
        this(connect(host, timeout));
    }

    private RespClient(Socket socket) throws IOException {
        this.socket = socket;
        in = new BufferedInputStream(socket.getInputStream());
        out = new BufferedOutputStream(socket.getOutputStream());
    }

    static RespClient overTls(String host, Duration timeout, Binding binding) throws IOException {
        return new RespClient(binding.secure(connect(host, timeout)));
    }

    static RespClient logIn(String host, Duration timeout, Binding binding) throws IOException {
        RespClient client = overTls(host, timeout, binding);
        try {
            client.call("AUTH", binding.username(), binding.password());
        } catch (IOException refused) {
            client.close();
            throw new IOException("no login: " + refused.getMessage(), refused);
        }
        client.binding = binding;
        return client;
    }

    /** With what this connection has logged in; null if it has not. */
    @Nullable
    Binding binding() {
        return binding;
    }

    static Socket connect(String host, Duration timeout) throws IOException {
        var socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) timeout.toMillis());
        socket.connect(new InetSocketAddress(host, PORT), (int) timeout.toMillis());
        return socket;
    }

    /** Sends a command and returns its reply as text; null for a null reply. */
    @Nullable
    String call(String... words) throws IOException {
        send(words);
        return reply();
    }

    /** Sends a command without waiting for its {@link #reply}. */
    void send(String... words) throws IOException {
        StringBuilder request = new StringBuilder("*").append(words.length).append("\r\n");
        for (String word : words) {
            request.append('$')
                    .append(word.getBytes(StandardCharsets.UTF_8).length)
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        out.write(request.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Flushes the commands sent so far, and reads the next reply. Replies come in the order of the commands. */
    @Nullable
    String reply() throws IOException {
        out.flush();
        String line = line();
        return switch (line.charAt(0)) {
            case '+', ':' -> line.substring(1);
            case '-' -> throw new ErrorReply(line.substring(1));
            case '$' -> bulk(Integer.parseInt(line.substring(1)));
            default -> throw new IOException("unexpected reply " + line);
        };
    }

    private @Nullable String bulk(int length) throws IOException {
        if (length < 0) {
            return null;
        }
        byte[] value = in.readNBytes(length);
        byte[] end = in.readNBytes(2);
        if (value.length < length || end.length < 2) {
            throw new EOFException("the reply ends early");
        }
        return new String(value, StandardCharsets.UTF_8);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            line.append((char) next);
        }
        in.read();
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
