package dev.kvorum.server.node;

import dev.kvorum.server.thread.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates random Redis commands on a few keys from a seed. Some of the commands are deliberately invalid. */
final class RandomCommands {

    /**
     * Templates of commands, in which single letters stand for random arguments: k is a key, v a value and n a number.
     * The letters s and m are seconds and milliseconds from now, and S and M are the same since 1970.
     */
    private static final List<String> FORMS =
            """
            GET k, GET k, GET k, MGET k k k, EXISTS k k, STRLEN k, STRLEN k, TYPE k, TTL k, TTL k, PTTL k
            PTTL k, SET k v, SET k v, SET k v, SET k n, SET k n, SETNX k v, SETEX k s v, PSETEX k m v
            GETSET k v, MSET k v k n, SET k v EX s, SET k n PX m NX, SET k v EXAT S xx, SET k v PXAT M GET
            SET k n KEEPTTL, SET k v XX KEEPTTL, SET k v NX GET, SET k v GET XX, SET k v XX XX
            SET k v EX s EX s, SET k v NX XX, SET k v EX s BOGUS, SET k v EX, GETDEL k, DEL k, DEL k k, UNLINK k
            INCR k, INCR k, INCR k, DECR k, INCRBY k n, DECRBY k n, APPEND k v, APPEND k n, GETEX k
            GETEX k EX s, GETEX k PX m, GETEX k EXAT S, GETEX k PXAT M, GETEX k PERSIST, GETEX k EX
            GETEX k BOGUS s, EXPIRE k s, EXPIRE k s, PEXPIRE k m, EXPIREAT k S, PEXPIREAT k M, PERSIST k
            PERSIST k, EXPIRE k s NX, EXPIRE k s XX, EXPIRE k s GT, EXPIRE k s LT, PEXPIRE k m XX GT
            EXPIREAT k S LT XX, PEXPIREAT k M GT, EXPIRE k s NX GT, EXPIRE k s BOGUS, PING, PING v, ECHO v
            SELECT 0, GET, INCR k v, MSET k v k
            """.lines().flatMap(line -> List.of(line.split(", ", -1)).stream()).toList();

    private static final List<String> VALUES =
            List.of("", "abc", "a\r\nb", "\0\u00FF\u0080", "x".repeat(300), "3.5", "007", "+5", " 5", "-0", "1e3");
    private static final List<String> NUMBERS = List.of(
            "0", "1", "-1", "01", "x", "", "9223372036854775807", "-9223372036854775808", "9223372036854775808", "1.5");
    private static final List<String> ODD_TIMES = List.of("0", "-1", "x", "", "-9223372036854775808", "1.5");

    private final SplittableRandom luck;
    private final List<String> keys;
    private final long nowS;

    RandomCommands(long seed, List<String> keys) {
        this.luck = new SplittableRandom(seed);
        this.keys = keys;
        this.nowS = Clock.wallMs() / 1_000;
    }

    List<List<String>> next(int count) {
        List<List<String>> commands = new ArrayList<>();
        while (commands.size() < count) {
            commands.add(
                    List.of(one(FORMS).split(" ", -1)).stream().map(this::drawn).toList());
        }
        return commands;
    }

    private String drawn(String word) {
        return switch (word) {
            case "k" -> one(keys);
            case "v" -> one(VALUES);
            case "n" -> luck.nextInt(3) == 0 ? one(NUMBERS) : Integer.toString(luck.nextInt(-100, 100));
            case "s" -> time(0, "");
            case "m" -> time(0, "000");
            case "S" -> time(nowS, "");
            case "M" -> time(nowS, "000");
            default -> luck.nextInt(5) == 0 ? word.toLowerCase(Locale.ROOT) : word;
        };
    }

    /**
     * A random expiry time, sometimes an invalid or extreme one. {@code EXPIRE} with {@code GT} or {@code LT} compares
     * the new expiry with the key's present one. Ordinary times are multiples of 1,000 s apart, so that the time the
     * test takes cannot change which is later.
     */
    private String time(long fromS, String zeros) {
        return luck.nextInt(6) == 0 ? one(ODD_TIMES) : fromS + 1_000L * luck.nextInt(1, 1_000_000) + zeros;
    }

    private String one(List<String> many) {
        return many.get(luck.nextInt(many.size()));
    }
}
