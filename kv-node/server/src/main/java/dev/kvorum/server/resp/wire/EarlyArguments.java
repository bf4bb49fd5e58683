package dev.kvorum.server.resp.wire;

import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import java.util.ArrayList;
import java.util.List;

/**
 * The complete arguments of a command whose rest has not arrived yet. Each has an array of its own, which later becomes
 * the key or value of a request. So a large command is in memory once, and needs no large array.
 */
public final class EarlyArguments {

    /** What an argument is charged beside its bytes: its array, its operation, and its share of requests in flight. */
    private static final int ARGUMENT_BYTES = 160;

    private final Holding holding;
    private final InputBuffer.Shared loop;
    private final long commandBytes;
    private final long halfRequestBytes;
    private List<byte[]> arguments = List.of();
    private long bytes;

    /** The bytes of the large ones among them, which are charged with their copies. */
    private long largeBytes;

    /**
     * Creates the empty list of one connection.
     *
     * @param halfRequestBytes the most bytes of early arguments over all connections of the loop
     */
    public EarlyArguments(Budget budget, InputBuffer.Shared loop, long halfRequestBytes) {
        this.holding = new Holding(budget.clients());
        this.loop = loop;
        this.commandBytes = budget.commandBytes();
        this.halfRequestBytes = halfRequestBytes;
    }

    /** The heap that a command is charged whose arguments have this many bytes together. */
    public static long chargeOf(int count, long bytes) {
        return bytes + (long) count * ARGUMENT_BYTES;
    }

    /** Whether a command of this size fits on a node that has no other client. */
    boolean canEverHold(int count, long allBytes) {
        return allBytes <= halfRequestBytes && chargeOf(count, allBytes) <= commandBytes;
    }

    /** The limit of {@link #canEverHold}, for an error message. */
    String limit() {
        return halfRequestBytes < commandBytes
                ? halfRequestBytes + " bytes (halfRequestBytes)"
                : commandBytes + " bytes, counting " + ARGUMENT_BYTES + " for each argument";
    }

    /** Asks for the memory to hold this many arguments in all. If it returns true, the caller adds the new ones. */
    boolean makeRoom(int count, long allBytes) {
        if (loop.earlyBytes + allBytes - bytes > halfRequestBytes
                || !holding.tryResize(Math.min(
                        commandBytes, chargeOf(count, allBytes) + (Budget.LARGE_VALUE_COPIES - 1) * largeBytes))) {
            return false;
        }
        loop.earlyBytes += allBytes - bytes;
        bytes = allBytes;
        return true;
    }

    /** The same if the last of them is large, and has yet to arrive. */
    boolean makeRoom(int count, long allBytes, int lastBytes) {
        largeBytes += lastBytes;
        return makeRoom(count, allBytes);
    }

    void add(byte[] argument) {
        arguments = arguments.isEmpty() ? new ArrayList<>() : arguments;
        arguments.add(argument);
    }

    /** Returns the new argument's length. */
    int replaceLast(byte[] argument) {
        arguments.set(arguments.size() - 1, argument);
        return argument.length;
    }

    int count() {
        return arguments.size();
    }

    byte[] get(int argument) {
        return arguments.get(argument);
    }

    void releaseCharge() {
        holding.release();
    }

    void clear() {
        holding.release();
        loop.earlyBytes -= bytes;
        largeBytes = 0;
        bytes = 0;
        arguments = List.of();
    }
}
