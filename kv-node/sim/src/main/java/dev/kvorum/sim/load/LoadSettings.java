package dev.kvorum.sim.load;

/**
 * How the clients of a run behave, drawn from the seed.
 *
 * @param clients number of clients that send requests at the same time
 * @param keys number of keys; the first few get most of the requests
 * @param unsyncedKeys number of keys, the last ones, that are written with durability {@code os}: answered before the
 *     sync
 * @param thinkMostMs longest time that a client waits between two requests
 * @param timeoutMs how long a request may take
 * @param oddLevelsPerMille of a thousand requests, how many ask for other quorums R and W than the bucket's
 * @param largePerMille of a thousand values, how many are above 512 bytes, so that replicas answer a read with a digest
 *     first
 * @param again what a client does when a request fails
 * @param buckets number of buckets over which the keys are spread. With more than one, each request takes R and W from
 *     the bucket's settings on the node that receives it
 * @param deletesPerMille of a thousand requests, how many are made plain deletions; the rest are the usual mix, which
 *     has deletions too
 */
public record LoadSettings(
        int clients,
        int keys,
        int unsyncedKeys,
        int thinkMostMs,
        int timeoutMs,
        int oddLevelsPerMille,
        int largePerMille,
        Again again,
        int buckets,
        int deletesPerMille) {

    /** For a run in which a node fails, although its clients would otherwise never retry. */
    public LoadSettings withRetries() {
        return new LoadSettings(
                clients,
                keys,
                unsyncedKeys,
                thinkMostMs,
                timeoutMs,
                oddLevelsPerMille,
                largePerMille,
                again == Again.NEVER ? Again.PATIENTLY : again,
                buckets,
                deletesPerMille);
    }

    /** For a run whose time goes to the clients of another bucket. */
    public LoadSettings slower() {
        return new LoadSettings(
                clients,
                keys,
                unsyncedKeys,
                4 * thinkMostMs,
                timeoutMs,
                oddLevelsPerMille,
                largePerMille,
                again,
                buckets,
                deletesPerMille);
    }

    /** When and where a client sends a failed request again. */
    public enum Again {
        /** The client sends the request again at once, through any node. The retry may fail, too. */
        AT_ONCE,
        /** The client waits half a second and uses another node that answers. The retry must succeed. */
        PATIENTLY,
        /** The client never retries. A request that fails is an error of the run. */
        NEVER
    }
}
