package dev.kvorum.core.redis.hyperloglog;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.CommandError;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.StringJoiner;

/**
 * One HyperLogLog while a command works on it. Its string has a header of 16 bytes: {@code HYLL}, the encoding, three
 * unused bytes, and a cached count in little-endian order, whose highest bit says that it is out of date. The
 * {@link Registers} follow, either dense with six bits each, or sparse as {@link Runs}.
 */
final class HyperLogLog {

    private static final byte[] MAGIC = "HYLL".getBytes(US_ASCII);
    private static final int ENCODING_AT = 4;
    private static final int CACHE_AT = 8;
    private static final int HEADER_BYTES = 16;
    private static final int RANK_BITS = 6;
    private static final int RANK_MASK = (1 << RANK_BITS) - 1;
    private static final int DENSE_BYTES = HEADER_BYTES + Registers.COUNT * RANK_BITS / Byte.SIZE;

    /** A sparse string with a long code for each register. */
    private static final int LONGEST_BYTES = HEADER_BYTES + 2 * Registers.COUNT;

    private static final byte DENSE = 0;
    private static final byte SPARSE = 1;
    private static final int STEPS_OF_ELEMENT = 32;

    private final Keyspace keyspace;
    private byte[] string;

    private HyperLogLog(Keyspace keyspace, byte[] string) {
        this.keyspace = keyspace;
        this.string = string;
    }

    static HyperLogLog empty(Keyspace keyspace) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(Arrays.copyOf(MAGIC, HEADER_BYTES));
        Runs.write(0, Registers.COUNT, out);
        byte[] string = out.toByteArray();
        string[ENCODING_AT] = SPARSE;
        return new HyperLogLog(keyspace, string);
    }

    /** A copy of the key's value; empty if the key is absent. As in Redis, damaged runs are found only later. */
    static HyperLogLog of(Keyspace keyspace, byte[] key) {
        byte[] string = keyspace.getForUpdate(key);
        if (string == null) {
            return empty(keyspace);
        }
        if (string.length < HEADER_BYTES
                || !Arrays.equals(string, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                || !(string[ENCODING_AT] == SPARSE || (string[ENCODING_AT] == DENSE && string.length == DENSE_BYTES))) {
            throw new CommandError("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        if (string.length > LONGEST_BYTES) {
            throw corrupted();
        }
        keyspace.spendInPassing(string.length / 8);
        return new HyperLogLog(keyspace, string.clone());
    }

    static CommandError corrupted() {
        return new CommandError("INVALIDOBJ Corrupted HLL object detected");
    }

    boolean isDense() {
        return string[ENCODING_AT] == DENSE;
    }

    long count() {
        long cached = ByteBuffer.wrap(string).order(ByteOrder.LITTLE_ENDIAN).getLong(CACHE_AT);
        return cached >= 0 ? cached : Registers.estimate(registers());
    }

    byte[] registers() {
        keyspace.spendInPassing(Registers.COUNT);
        byte[] registers = new byte[Registers.COUNT];
        int index = 0;
        if (isDense()) {
            for (; index < Registers.COUNT; index++) {
                registers[index] = (byte) denseRank(index);
            }
            return registers;
        }
        for (int at = HEADER_BYTES; at < string.length || index < Registers.COUNT; at += Runs.codeBytes(string, at)) {
            int end = index + Runs.length(string, at);
            if (end > Registers.COUNT) {
                throw corrupted();
            }
            Arrays.fill(registers, index, end, (byte) Runs.rank(string, at));
            index = end;
        }
        return registers;
    }

    /** The runs of a sparse HyperLogLog. */
    String text() {
        keyspace.spend(16L * string.length);
        StringJoiner text = new StringJoiner(" ");
        for (int at = HEADER_BYTES; at < string.length; at += Runs.codeBytes(string, at)) {
            text.add(Runs.text(string, at));
        }
        return text.toString();
    }

    /** Returns whether a register has changed. */
    boolean add(byte[] element) {
        keyspace.spendInPassing(STEPS_OF_ELEMENT + element.length / 4L);
        long hash = Registers.hash(element);
        return raise(Registers.index(hash), Registers.rank(hash));
    }

    void addAll(byte[] registers) {
        byte[] own = registers();
        for (int index = 0; index < Registers.COUNT; index++) {
            if (registers[index] > own[index]) {
                raise(index, registers[index]);
            }
        }
    }

    void becomeDense() {
        if (isDense()) {
            return;
        }
        byte[] registers = registers();
        string = Arrays.copyOf(Arrays.copyOf(string, HEADER_BYTES), DENSE_BYTES);
        string[ENCODING_AT] = DENSE;
        for (int index = 0; index < Registers.COUNT; index++) {
            raiseDense(index, registers[index]);
        }
    }

    void invalidateCache() {
        string[HEADER_BYTES - 1] |= Byte.MIN_VALUE;
    }

    /** The HyperLogLog must not change afterwards. */
    void store(byte[] key) {
        if (isDense() && key.length + DENSE_BYTES > keyspace.maxPairBytes()) {
            throw new CommandError("ERR value_too_large the HyperLogLog has become dense, and would have "
                    + (key.length + DENSE_BYTES) + " bytes with its key, but the bucket's maxPairBytes is "
                    + keyspace.maxPairBytes() + ": raise it to " + (key.length + DENSE_BYTES) + " or more");
        }
        keyspace.put(key, string);
    }

    private boolean raise(int index, int rank) {
        if (rank > Runs.MAX_RANK) {
            becomeDense();
        }
        return isDense() ? raiseDense(index, rank) : raiseSparse(index, rank);
    }

    private int denseRank(int index) {
        int at = HEADER_BYTES + index * RANK_BITS / Byte.SIZE;
        int bits = (string[at] & 0xFF) | (at + 1 < DENSE_BYTES ? string[at + 1] << Byte.SIZE : 0);
        return (bits >> (index * RANK_BITS % Byte.SIZE)) & RANK_MASK;
    }

    private boolean raiseDense(int index, int rank) {
        int former = denseRank(index);
        if (rank <= former) {
            return false;
        }
        int at = HEADER_BYTES + index * RANK_BITS / Byte.SIZE;
        int flipped = (former ^ rank) << (index * RANK_BITS % Byte.SIZE);
        string[at] ^= (byte) flipped;
        if (flipped > 0xFF) {
            string[at + 1] ^= (byte) (flipped >> Byte.SIZE);
        }
        return true;
    }

    /** Splits the register's run in place. Encoding all registers again would give other bytes than in Redis. */
    private boolean raiseSparse(int index, int rank) {
        int previous = HEADER_BYTES;
        int at = HEADER_BYTES;
        int first = 0;
        int length = Runs.length(string, at);
        for (; first + length <= index; length = Runs.length(string, at)) {
            first += length;
            previous = at;
            at += Runs.codeBytes(string, at);
        }
        keyspace.spendInPassing(at);
        int former = Runs.rank(string, at);
        if (rank <= former) {
            return false;
        }
        var codes = new ByteArrayOutputStream();
        Runs.write(former, index - first, codes);
        Runs.write(rank, 1, codes);
        Runs.write(former, first + length - index - 1, codes);
        int growth = codes.size() - Runs.codeBytes(string, at);
        if (growth > 0 && string.length + growth > keyspace.maxSparseBytes()) {
            becomeDense();
            return raiseDense(index, rank);
        }
        keyspace.spendInPassing(string.length / 8);
        string = Runs.joined(Runs.replaced(string, at, codes.toByteArray()), previous);
        return true;
    }
}
