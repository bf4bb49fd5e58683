package dev.kvorum.e2e.soak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Clients of a Redis bucket that stop in the middle of their work, as when their host hangs. Some have asked for far
 * more than their sockets hold, and read nothing. The others have sent half of a transaction.
 */
public final class StalledClients implements AutoCloseable {

    private static final String KEY = "stalled";
    private static final Values VALUES = new Values(200_000, 200_000);
    private static final int READS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final RoamingClient bystander;
    private final List<RedisTalk> readers = new ArrayList<>();
    private final List<Socket> sockets = new ArrayList<>();

    public StalledClients(RoamingClient bystander) {
        this.bystander = bystander;
        bystander.untilAnswered(PATIENCE, () -> bystander.call("SET", KEY, VALUES.of(KEY, 1)));
    }

    /** Takes over two connections that have authenticated. */
    public void stall(Socket reader, Socket writer) throws IOException {
        sockets.addAll(List.of(reader, writer));
        readers.add(new RedisTalk(reader));
        readers.getLast().send(Collections.nCopies(READS, List.of("GET", KEY)));
        String half = "WATCH %1$s\r\nMULTI\r\nDEL %1$s\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$400000\r\n".formatted(KEY);
        writer.getOutputStream().write((half + VALUES.of(KEY, 2)).getBytes(ISO_8859_1));
    }

    /**
     * Lets the readers go on, and returns how many values they have got. A node may refuse such reads or close their
     * connection, but not hang or send a wrong value.
     */
    public int resume() {
        int values = 0;
        for (RedisTalk reader : readers) {
            for (int read = 0; read < READS; read++) {
                try {
                    values += check(reader.reply());
                } catch (IOException closed) {
                    bystander.requireExplained(closed);
                    break;
                }
            }
        }
        return values;
    }

    private int check(String reply) {
        try {
            bystander.requireSuccess(reply);
        } catch (RoamingClient.Unavailable refused) {
            return 0;
        }
        assertThat(VALUES.versionIn(new Said(reply, List.of()), KEY)).isOne();
        return 1;
    }

    /** Closes the connections, and checks that the unfinished transactions have had no effect. */
    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        try (bystander) {
            bystander.untilAnswered(
                    PATIENCE,
                    () -> assertThat(VALUES.versionIn(bystander.call("GET", KEY), KEY))
                            .as("the version of %s", KEY)
                            .isOne());
        }
    }
}
