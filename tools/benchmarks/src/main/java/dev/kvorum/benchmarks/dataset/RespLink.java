package dev.kvorum.benchmarks.dataset;

import dev.kvorum.benchmarks.load.Requests;
import io.vertx.core.net.SocketAddress;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A blocking RESP connection that returns the values that it reads. One thread uses it at a time. */
public final class RespLink implements AutoCloseable {

    /** The server has answered with an error. The connection can be used further. */
    public static final class ErrorReply extends Exception {
        ErrorReply(String line) {
            super(line, null, false, false);
        }
    }

    private static final int TIMEOUT_MS = 30_000;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final byte[] GET = ascii("*2\r\n$3\r\nGET\r\n");
    private static final byte[] SET = ascii("*3\r\n$3\r\nSET\r\n");
    private static final byte[] INCR = ascii("*2\r\n$4\r\nINCR\r\n");
    private static final byte[] SELECT = ascii("*2\r\n$6\r\nSELECT\r\n");
    private static final byte[] END = ascii("\r\n");

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    public RespLink(SocketAddress server) throws IOException {
        socket = new Socket();
        socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    }

    /** Connects, and selects a database. */
    public static RespLink to(SocketAddress server, int database) throws IOException {
        RespLink link = new RespLink(server);
        try {
            if (database != 0) {
                link.out.write(SELECT);
                link.bulk(ascii(Integer.toString(database)));
                link.reply();
            }
            return link;
        } catch (IOException | ErrorReply failed) {
            link.close();
            throw new IOException("SELECT " + database + " failed: " + failed.getMessage(), failed);
        }
    }

    public void increment(int key) throws IOException {
        out.write(INCR);
        bulk(Requests.key(key));
    }

    public void get(int key) throws IOException {
        out.write(GET);
        bulk(Requests.key(key));
    }

    public void set(int key, byte[] value) throws IOException {
        out.write(SET);
        bulk(Requests.key(key));
        bulk(value);
    }

    /** Sends the commands so far, and waits for the next reply. Returns its value; null if it has none. */
    public byte @Nullable [] reply() throws IOException, ErrorReply {
        out.flush();
        String line = line();
        if (line.startsWith("-")) {
            throw new ErrorReply(line);
        }
        if (!line.startsWith("$") || line.equals("$-1")) {
            return null;
        }
        byte[] value = new byte[Integer.parseInt(line.substring(1))];
        in.readFully(value);
        in.skipNBytes(END.length);
        return value;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException broken) {
            // No answer is awaited any more.
        }
    }

    private void bulk(byte[] bytes) throws IOException {
        out.write(ascii("$" + bytes.length + "\r\n"));
        out.write(bytes);
        out.write(END);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\r'; next = in.readUnsignedByte()) {
            line.append((char) next);
        }
        in.skipNBytes(1);
        return line.toString();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
