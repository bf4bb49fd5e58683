package dev.kvorum.server.node;

import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.RespText;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** Sends Redis commands over a new connection. All its I/O failures are an {@link UncheckedIOException}. */
final class Redis {
    private static final int PORT = 6379;

    private Redis() {}

    /** Sends one command, and returns the raw reply. */
    static String call(String host, String... words) {
        return call(host, PORT, words);
    }

    static String call(String host, int port, String... words) {
        try (RawSocket socket = new RawSocket(host, port)) {
            String all = socket.send(RespText.command(List.of(words)) + RespText.command(List.of("QUIT")))
                    .readAll();
            return all.substring(0, all.lastIndexOf("+OK\r\n"));
        }
    }

    /** Sends the commands at once, and returns each reply as one line. */
    static List<String> ask(String host, List<List<String>> commands) {
        return ask(host, PORT, commands);
    }

    static List<String> ask(String host, int port, List<List<String>> commands) {
        try (RedisTalk talk = new RedisTalk(host, port)) {
            return talk.ask(commands);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends inline commands after one that prepares the connection, and returns the lines of their replies. */
    static Stream<String> inline(String host, int port, String preparation, String... commands) {
        try (RawSocket socket = new RawSocket(host, port)) {
            socket.send(preparation + "\r\n" + String.join("\r\n", commands) + "\r\nQUIT\r\n");
            List<String> lines = socket.readAll().lines().toList();
            return lines.subList(1, lines.size() - 1).stream();
        }
    }

    /** Splits a text into commands at semicolons, and those into words at blanks. */
    static List<List<String>> parse(String commands) {
        return Stream.of(commands.split("; ?", -1))
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
    }
}
