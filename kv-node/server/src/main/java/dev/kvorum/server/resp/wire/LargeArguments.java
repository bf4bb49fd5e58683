package dev.kvorum.server.resp.wire;

import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.scratch.IncomingValue;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the present command that go into scratch files while they arrive. Among the command's words, each is
 * replaced by the bytes of its {@link Uploaded}.
 */
public final class LargeArguments {

    /** The commands that may have such arguments, each with the places of its values. */
    private static final Map<String, IntPredicate> VALUES = Map.of(
            "set",
            at -> at == 2,
            "setnx",
            at -> at == 2,
            "getset",
            at -> at == 2,
            "kv.put",
            at -> at == 2,
            "setex",
            at -> at == 3,
            "psetex",
            at -> at == 3,
            "mset",
            at -> at % 2 == 0);

    /** The reason for which any other such argument is refused. */
    public static final String TOO_LARGE =
            "value_too_large only the value of SET, SETEX, PSETEX, SETNX, GETSET, MSET or KV.PUT may have more than "
                    + BucketTraits.MAX_PIECE_BYTES + " bytes";

    private static final int MAX_FILES = 32;
    private static final int PROGRESS_BYTES = 1 << 20;

    private final Supplier<@Nullable IncomingValue> values;
    private final IdentityHashMap<byte[], Uploaded> ended = new IdentityHashMap<>(0);
    private final List<IncomingValue> untaken = new ArrayList<>(0);
    private final IntSupplier queued;
    private @Nullable IncomingValue arriving;
    private int newBytes;

    /**
     * Creates the list of one connection.
     *
     * @param values gives null if the node has no memory for another
     * @param queued how many the earlier commands of the transaction have
     */
    public LargeArguments(Supplier<@Nullable IncomingValue> values, IntSupplier queued) {
        this.queued = queued;
        this.values = values;
    }

    /** Why the command that begins with this word, which may be a prefix, can have no further one; null if it can. */
    @Nullable
    String refusal(String word) {
        String name = word.toLowerCase(Locale.ROOT);
        if (!VALUES.containsKey(name) && !name.startsWith("kv.")) {
            return TOO_LARGE;
        }
        return untaken.size() + queued.getAsInt() < MAX_FILES
                ? null
                : "value_too_large a command or transaction may have " + MAX_FILES + " values above 4 MiB: split it";
    }

    public static boolean isValue(String command, int place) {
        return VALUES.getOrDefault(command, _ -> false).test(place);
    }

    boolean begin() {
        arriving = values.get();
        return arriving != null && untaken.add(arriving);
    }

    boolean isArriving() {
        return arriving != null;
    }

    void append(byte[] bytes, int from, int count) {
        Objects.requireNonNull(arriving).append(bytes, from, count);
        newBytes += count;
    }

    /** Returns the word that stands for the argument. */
    byte[] end() {
        Uploaded value = Objects.requireNonNull(arriving).end();
        arriving = null;
        byte[] word = value.toBytes();
        ended.put(word, value);
        return word;
    }

    public int count() {
        return ended.size();
    }

    /** Null unless this very array stands for an argument. */
    public @Nullable Uploaded of(byte[] word) {
        return ended.isEmpty() ? null : ended.get(word);
    }

    /** Whether the socket must wait for the disk. */
    public boolean isBehind() {
        return arriving != null && arriving.isBehind();
    }

    /** Whether so much has arrived since this last said yes that the client is not holding an incomplete command. */
    public boolean hasProgressed() {
        boolean has = newBytes >= PROGRESS_BYTES;
        newBytes = has ? 0 : newBytes;
        return has;
    }

    /** Hands the files of a complete command over. */
    public void moveTo(List<IncomingValue> owner) {
        if (!untaken.isEmpty()) {
            owner.addAll(untaken);
            untaken.clear();
        }
    }

    void clear() {
        if (!untaken.isEmpty() || !ended.isEmpty()) {
            untaken.forEach(IncomingValue::release);
            untaken.clear();
            ended.clear();
            arriving = null;
        }
    }
}
