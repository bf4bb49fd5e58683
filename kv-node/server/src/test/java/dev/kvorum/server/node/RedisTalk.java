package dev.kvorum.server.node;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One connection to anything that speaks RESP. Strings are encoded as Latin-1, and replies are returned raw. */
final class RedisTalk implements AutoCloseable {

    /** A reply: its first line, with the text of a bulk string, and its elements. */
    record Said(String head, List<Said> elements) {
        @Override
        public String toString() {
            StringBuilder all = new StringBuilder(head);
            elements.forEach(element -> all.append(' ').append(element));
            return all.toString();
        }
    }

    private final SocketChannel channel;
    private final InputStream in;

    RedisTalk(SocketAddress address) throws IOException {
        channel = SocketChannel.open(address);
        in = new BufferedInputStream(Channels.newInputStream(channel));
    }

    /** Sends all commands at once and waits for their replies. */
    List<String> ask(List<List<String>> commands) throws IOException {
        return askParsed(commands).stream().map(Said::toString).toList();
    }

    List<Said> askParsed(List<List<String>> commands) throws IOException {
        send(commands);
        List<Said> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(said());
        }
        return replies;
    }

    void send(List<List<String>> commands) throws IOException {
        StringBuilder request = new StringBuilder();
        for (List<String> command : commands) {
            request.append('*').append(command.size()).append("\r\n");
            command.forEach(word -> request.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n"));
        }
        ByteBuffer bytes = ByteBuffer.wrap(request.toString().getBytes(StandardCharsets.ISO_8859_1));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    String reply() throws IOException {
        return said().toString();
    }

    private Said said() throws IOException {
        String line = line();
        int count = "$*~%".indexOf(line.charAt(0)) < 0 ? 0 : Integer.parseInt(line.substring(1));
        if (line.charAt(0) == '$') {
            return new Said(count < 0 ? line : line + ' ' + text(count + 2).substring(0, count), List.of());
        }
        List<Said> elements = new ArrayList<>();
        for (int left = line.charAt(0) == '%' ? 2 * count : count; left > 0; left--) {
            elements.add(said());
        }
        return new Said(line, elements);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.length() < 2 || line.charAt(line.length() - 1) != '\n') {
            line.append(text(1));
        }
        return line.substring(0, line.length() - 2);
    }

    private String text(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the connection ended in the middle of a reply");
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
