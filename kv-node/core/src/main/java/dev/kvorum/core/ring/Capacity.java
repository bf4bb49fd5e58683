package dev.kvorum.core.ring;

/**
 * An estimate of how large a cluster must be. {@code docs/operating/capacity.md} explains the rules.
 *
 * @param limitedBy {@code disk}, {@code cpu}, or {@code minimum} if the smallest cluster is enough
 * @param dataBytes of all copies together
 * @param milliCores of all nodes together
 */
public record Capacity(long nodes, String limitedBy, long bytesPerKey, long dataBytes, long milliCores, int shards) {

    /** What the store keeps beside a key and its value, mostly the version. */
    private static final int OVERHEAD_BYTES = 49;

    private static final int VOLUME_PERCENT = 70;
    private static final int CPU_PERCENT = 65;
    private static final int WRITE_US = 54;
    private static final int READ_US = 15;
    private static final int LEAST_SHARDS = 256;
    private static final int MAX_NODES_OF_LEAST_SHARDS = 60;

    /** How many keys there are, and the mean sizes of a key and a value. */
    public record Stock(long keys, long keyBytes, long valueBytes) {}

    /** Requests a second, and how many of a hundred write. */
    public record Load(long ops, long writePercent) {}

    /** What each node has, and how the copies are spread. All figures are above 0. */
    public record Nodes(long volumeBytes, long milliCores, long zones, long factor) {}

    /** Throws {@link ArithmeticException} if the data have more bytes than a long holds. */
    public static Capacity of(Stock data, Load load, Nodes each) {
        long bytesPerKey = data.keyBytes() + data.valueBytes() + OVERHEAD_BYTES;
        long dataBytes = Math.multiplyExact(data.keys(), bytesPerKey * each.factor());
        long milliCores = milliCores(load, each);
        long forDisk = Math.ceilDiv(dataBytes, Math.ceilDiv(each.volumeBytes() * VOLUME_PERCENT, 100));
        long forCpu = Math.ceilDiv(milliCores, each.milliCores());
        long least = inWholeRounds(each.factor(), each);
        long nodes = Math.max(least, inWholeRounds(Math.max(forDisk, forCpu), each));
        String scarcer = forDisk >= forCpu ? "disk" : "cpu";
        return new Capacity(
                nodes, nodes == least ? "minimum" : scarcer, bytesPerKey, dataBytes, milliCores, shards(nodes));
    }

    /** Enough also while one zone is away, or one node if there is only one zone. */
    private static long milliCores(Load load, Nodes each) {
        long usOfAHundred = load.writePercent() * WRITE_US + (100 - load.writePercent()) * READ_US;
        long serving = Math.ceilDiv(load.ops() * usOfAHundred, 1_000 * CPU_PERCENT);
        if (each.factor() == 1) {
            return serving;
        }
        return serving + (each.zones() == 1 ? each.milliCores() : Math.ceilDiv(serving, each.zones() - 1));
    }

    private static long inWholeRounds(long nodes, Nodes each) {
        return Math.ceilDiv(nodes, each.zones()) * each.zones();
    }

    private static int shards(long nodes) {
        int shards = LEAST_SHARDS;
        for (long most = MAX_NODES_OF_LEAST_SHARDS; nodes > most && shards < Slots.COUNT; most *= 4) {
            shards *= 4;
        }
        return shards;
    }
}
