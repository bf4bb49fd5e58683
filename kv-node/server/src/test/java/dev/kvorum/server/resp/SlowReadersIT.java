package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.RawSocket;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that clients which request large replies but do not read them cannot exhaust the node's memory. */
@Isolated("measures the direct memory of this JVM")
class SlowReadersIT extends RespTalk {

    private static final int CLIENTS = 40;
    private static final int KEYS = 1_000;
    private static final int VALUE_BYTES = 10_000;

    /**
     * The most direct memory that the node may use: 256 KiB for each client, plus 32 MiB for the allocator's overhead.
     */
    private static final long MAX_BYTES = CLIENTS * 262_144L + 33_554_432L;

    @ParameterizedTest
    @ValueSource(strings = {"GET", "MGET", "ECHO"})
    void manyOfThemTakeABoundedShareOfMemoryWhileOthersAreServed(String command) {
        fill();
        byte[] commands = asking(command).getBytes(StandardCharsets.ISO_8859_1);
        long before = directBytes();
        List<RawSocket> greedy = new ArrayList<>();
        try {
            for (int client = 0; client < CLIENTS; client++) {
                RawSocket socket = new RawSocket(port);
                greedy.add(socket);
                Thread.ofVirtual().start(() -> sendQuietly(socket, commands));
            }
            for (int round = 0; round < 200; round++) {
                says("SET other " + round, "+OK\r\n");
                assertThat(directBytes() - before).as("round " + round).isLessThan(MAX_BYTES);
            }
        } finally {
            greedy.forEach(RawSocket::close);
        }
    }

    @Test
    void aListThatIsLargerThanTheBufferComesWhole() {
        fill();
        String one = "$" + VALUE_BYTES + "\r\n" + "v".repeat(VALUE_BYTES) + "\r\n";
        socket.send(asking("MGET") + "PING\r\n");
        assertThat(socket.read(7)).isEqualTo("*" + KEYS + "\r\n");
        for (int i = 0; i < KEYS; i++) {
            assertThat(socket.read(one.length())).isEqualTo(one);
        }
        assertThat(socket.read(7)).isEqualTo("+PONG\r\n");
    }

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            says("SET k" + i + " " + "v".repeat(VALUE_BYTES), "+OK\r\n");
        }
    }

    private static String asking(String command) {
        return switch (command) {
            case "MGET" -> "*" + (KEYS + 1) + "\r\n$4\r\nMGET\r\n" + forAllKeys("$%d\r\n%s\r\n");
            case "ECHO" -> ("ECHO " + "v".repeat(VALUE_BYTES) + "\r\n").repeat(KEYS);
            default -> forAllKeys("*2\r\n$3\r\nGET\r\n$%d\r\n%s\r\n");
        };
    }

    private static String forAllKeys(String format) {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> "k" + i)
                .map(key -> format.formatted(key.length(), key))
                .collect(Collectors.joining());
    }

    private static void sendQuietly(RawSocket socket, byte[] commands) {
        try {
            socket.send(commands);
        } catch (RuntimeException closedByTheTest) {
            // Expected: the server had stopped reading, so the send blocked until the test closed the socket.
        }
    }

    private static long directBytes() {
        return ((ByteBufAllocatorMetricProvider) VertxByteBufAllocator.POOLED_ALLOCATOR)
                .metric()
                .usedDirectMemory();
    }
}
