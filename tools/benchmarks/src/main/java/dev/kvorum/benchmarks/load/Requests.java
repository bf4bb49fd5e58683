package dev.kvorum.benchmarks.load;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Writes the RESP commands of one workload into a buffer that grows as needed. {@code GET} and {@code SET}
 * create no garbage, which would disturb their measurement.
 */
public final class Requests {

    public static final int KEY_BYTES = 16;

    private static final byte[] GET_HEAD = ascii("*2\r\n$3\r\nGET\r\n$" + KEY_BYTES + "\r\n");
    private static final byte[] SET_HEAD = ascii("*3\r\n$3\r\nSET\r\n$" + KEY_BYTES + "\r\n");
    private static final byte[] KEY_HEAD = ascii("$" + KEY_BYTES + "\r\n");
    private static final byte[] END = ascii("\r\n");

    private static final int RANGE_MEMBERS = 10;
    private static final byte[] RATE_LIMITER = ascii(
            "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('EXPIRE', KEYS[1], 60) end return n");
    private static final byte[] TRANSFER = ascii("redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])");
    private static final byte[] UNDECLARED_TRANSFER =
            ascii("redis.call('DECR', KEYS[1]) return redis.call('INCR', 'total:' .. ARGV[1])");
    private static final int UNDECLARED_TOTALS = 5;

    private final Workload workload;
    private final byte[] collection;
    private final SplittableRandom random;
    private final byte[] value;
    private final byte[] valueHead;
    private byte[] bytes = new byte[64 << 10];
    private int size;

    public Requests(Workload workload, SplittableRandom random) {
        this.workload = workload;
        this.collection = ascii(workload.operation().target() + ":" + workload.valueBytes());
        this.random = random;
        this.value = new byte[workload.valueBytes()];
        this.valueHead = ascii("\r\n$" + workload.valueBytes() + "\r\n");
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) ('a' + random.nextInt(26));
        }
    }

    /** Appends the next request of the workload to the buffer. Returns whether the request is a read. */
    boolean next() {
        boolean read = drawIsRead();
        int key = drawNumber();
        switch (workload.operation()) {
            case PUT, GET, MIXED, HOT -> {
                if (read) {
                    get(key);
                } else {
                    set(key);
                }
            }
            case HSET -> command("HSET", collection, key(key), changedValue());
            case HGET -> command("HGET", collection, key(key));
            case ZADD -> command("ZADD", collection, decimal(drawNumber()), key(key));
            case ZRANGE -> command("ZRANGE", collection, decimal(key), decimal(key + RANGE_MEMBERS - 1));
            case RPUSH -> command("RPUSH", collection, value);
            case SCRIPT -> command("EVAL", RATE_LIMITER, decimal(1), ascii("count:" + key));
            case TRANSFER ->
                command("EVAL", TRANSFER, decimal(2), ascii("count:" + key), ascii("count:" + drawNumber()));
            case COMMON -> command("EVAL", TRANSFER, decimal(2), ascii("count:" + key), ascii("total"));
            case UNDECLARED -> {
                byte[] total = decimal(random.nextInt(UNDECLARED_TOTALS));
                command("EVAL", UNDECLARED_TRANSFER, decimal(1), ascii("count:" + key), total);
            }
        }
        return read;
    }

    /** A store may skip the write of a value that a field has already. */
    private byte[] changedValue() {
        value[random.nextInt(value.length)] = (byte) ('a' + random.nextInt(26));
        return value;
    }

    /** The command that adds the elements with these numbers to the workload's collection. */
    byte[][] fillWords(int from, int end) {
        Operation.Target target = workload.operation().target();
        String name = target == Operation.Target.HASH ? "HSET" : target == Operation.Target.ZSET ? "ZADD" : "RPUSH";
        List<byte[]> words = new ArrayList<>(List.of(ascii(name), collection));
        for (int number = from; number < end; number++) {
            words.addAll(
                    switch (target) {
                        case HASH -> List.of(key(number), value);
                        case ZSET -> List.of(decimal(number), key(number));
                        case LIST -> List.of(value);
                        case STRINGS, COUNTERS -> throw new IllegalStateException(target + " are no collection");
                    });
        }
        return words.toArray(byte[][]::new);
    }

    private void command(String name, byte[]... arguments) {
        append(ascii("*" + (1 + arguments.length) + "\r\n$" + name.length() + "\r\n" + name + "\r\n"));
        for (byte[] argument : arguments) {
            append(ascii("$" + argument.length + "\r\n"));
            append(argument);
            append(END);
        }
    }

    private static byte[] decimal(int number) {
        return ascii(Integer.toString(number));
    }

    public boolean drawIsRead() {
        return switch (workload.operation()) {
            case GET, HOT, HGET, ZRANGE -> true;
            case PUT, HSET, ZADD, RPUSH, SCRIPT, TRANSFER, COMMON, UNDECLARED -> false;
            case MIXED -> random.nextBoolean();
        };
    }

    /** A random key, for a client that encodes its own commands. */
    public byte[] drawKey() {
        return key(drawNumber());
    }

    private int drawNumber() {
        return workload.operation() == Operation.HOT && random.nextBoolean() ? 0 : random.nextInt(workload.keys());
    }

    public static byte[] key(int number) {
        byte[] key = new byte[KEY_BYTES];
        writeKey(number, key, 0);
        return key;
    }

    /** The words of a command, for a blocking connection. */
    public static byte[][] getWords(int key) {
        return new byte[][] {ascii("GET"), key(key)};
    }

    public static byte[][] setWords(int key, byte[] value) {
        return new byte[][] {ascii("SET"), key(key), value};
    }

    public static byte[][] incrementWords(int key) {
        return new byte[][] {ascii("INCR"), key(key)};
    }

    public byte[] value() {
        return value;
    }

    void get(int key) {
        append(GET_HEAD);
        appendKey(key);
        append(END);
    }

    void set(int key) {
        append(SET_HEAD);
        appendKey(key);
        append(valueHead);
        append(value);
        append(END);
    }

    /** Appends one command that writes this many random keys. */
    public void setAny(int count) {
        append(ascii("*" + (1 + 2 * count) + (count == 1 ? "\r\n$3\r\nSET\r\n" : "\r\n$4\r\nMSET\r\n")));
        for (int i = 0; i < count; i++) {
            append(KEY_HEAD);
            appendKey(random.nextInt(workload.keys()));
            append(valueHead);
            append(value);
            append(END);
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The requests that were appended since the last call. */
    public byte[] take() {
        byte[] taken = java.util.Arrays.copyOf(bytes, size);
        size = 0;
        return taken;
    }

    private void appendKey(int key) {
        ensure(KEY_BYTES);
        writeKey(key, bytes, size);
        size += KEY_BYTES;
    }

    private static void writeKey(int key, byte[] into, int from) {
        into[from] = 'k';
        into[from + 1] = 'e';
        into[from + 2] = 'y';
        into[from + 3] = ':';
        int rest = key;
        for (int at = from + KEY_BYTES - 1; at >= from + 4; at--) {
            into[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }

    private void append(byte[] source) {
        ensure(source.length);
        System.arraycopy(source, 0, bytes, size, source.length);
        size += source.length;
    }

    private void ensure(int more) {
        if (bytes.length - size < more) {
            bytes = java.util.Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
