package dev.kvorum.server.value;

import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.web.Refused;
import org.jspecify.annotations.Nullable;

/** The levels and the timeout that a client has chosen. Zero or null leaves the default of the bucket or the node. */
public record RequestLevels(int read, int write, @Nullable Durability durability, int zones, int timeoutMs) {

    public static final RequestLevels NOTHING = new RequestLevels(0, 0, null, 0, 0);
    public static final int MAX_TIMEOUT_MS = 600_000;

    /**
     * A copy with the parameter {@code r}, {@code w}, {@code durability} or {@code zones}.
     *
     * @param text null changes nothing
     */
    public RequestLevels with(String name, @Nullable String text, int factor) {
        if (text == null) {
            return this;
        }
        return switch (name) {
            case "r" -> new RequestLevels(level(name, text, factor), write, durability, zones, timeoutMs);
            case "w" -> new RequestLevels(read, level(name, text, factor), durability, zones, timeoutMs);
            case "durability" -> new RequestLevels(read, write, durabilityOf(text), zones, timeoutMs);
            case "zones" -> new RequestLevels(read, write, durability, zonesOf(text, factor), timeoutMs);
            default -> throw new IllegalArgumentException(name + " is no level");
        };
    }

    public RequestLevels withTimeoutMs(int ms) {
        return new RequestLevels(read, write, durability, zones, ms);
    }

    /** A copy that reads at the bucket's level instead of from one replica. */
    public RequestLevels withoutStaleReads() {
        return read == 1 ? new RequestLevels(0, write, durability, zones, timeoutMs) : this;
    }

    /** Refuses levels that the bucket cannot honour. */
    public void check(CurrentRing.Bucket bucket) {
        if (!bucket.isLed()) {
            return;
        }
        if (write != 0 || durability == Durability.OS || zones > 1) {
            throw Refused.badRequest("leader bucket " + bucket.name()
                    + " always syncs writes on a majority; choose neither w, zones nor durability os");
        }
        if (read > 1 && read != bucket.levels().read()) {
            throw Refused.badRequest("in leader bucket " + bucket.name() + ", r is quorum (linearizable) or one");
        }
    }

    Levels levels(CurrentRing.Bucket bucket, Operation operation) {
        Levels usual = bucket.levels();
        boolean isUsual = read == 0 && write == 0 && durability == null && zones == 0;
        if (isUsual || (bucket.isLed() && operation instanceof Operation.Write)) {
            return usual;
        }
        return new Levels(
                read == 0 ? usual.read() : read,
                write == 0 ? usual.write() : write,
                durability == null ? usual.durability() : durability,
                zones == 0 ? usual.zones() : zones);
    }

    private static int level(String name, String text, int factor) {
        try {
            int level = Level.parse(text).of(factor);
            if (level <= factor) {
                return level;
            }
        } catch (IllegalArgumentException unknownWord) {
            // An unknown word gets the same error below as a number that is too high.
        }
        throw Refused.badRequest(
                "parameter " + name + " is \"" + text + "\"; use one, quorum, all or a number from 1 to " + factor);
    }

    private static Durability durabilityOf(String text) {
        return switch (text) {
            case "os" -> Durability.OS;
            case "fsync" -> Durability.FSYNC;
            default -> throw Refused.badRequest("parameter durability is \"" + text + "\"; use os or fsync");
        };
    }

    private static int zonesOf(String text, int factor) {
        if (text.matches("[0-9]{1,3}") && Integer.parseInt(text) >= 1 && Integer.parseInt(text) <= factor) {
            return Integer.parseInt(text);
        }
        throw Refused.badRequest("parameter zones is \"" + text + "\"; use a number from 1 to " + factor);
    }
}
