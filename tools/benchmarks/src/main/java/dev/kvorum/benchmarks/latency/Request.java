package dev.kvorum.benchmarks.latency;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.benchmarks.load.Requests;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** What a client sends at once, and then waits for. */
public enum Request {
    GET("GET"),
    SET("SET"),
    MGET("MGET of 10"),
    /** Decrements one counter and increments another. */
    TRANSACTION("MULTI on 2 keys"),
    PIPELINE("10 SETs, pipelined");

    private static final int MANY = 10;

    private final String title;

    Request(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** @param keys draws the number of each key */
    List<List<String>> commands(IntSupplier keys, String value) {
        Stream<String> many = Stream.generate(() -> key(keys)).limit(MANY);
        return switch (this) {
            case GET -> List.of(List.of("GET", key(keys)));
            case SET -> List.of(List.of("SET", key(keys), value));
            case MGET -> List.of(Stream.concat(Stream.of("MGET"), many).toList());
            case TRANSACTION ->
                List.of(
                        List.of("MULTI"),
                        List.of("DECR", "count:" + keys.getAsInt()),
                        List.of("INCR", "count:" + keys.getAsInt()),
                        List.of("EXEC"));
            case PIPELINE -> many.map(key -> List.of("SET", key, value)).toList();
        };
    }

    private static String key(IntSupplier keys) {
        return new String(Requests.key(keys.getAsInt()), ISO_8859_1);
    }
}
