package dev.kvorum.server.resp.scan;

import dev.kvorum.core.redis.keys.ScanOptions;
import dev.kvorum.server.resp.wire.RespClient;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Compatibility code for released Java clients. It is frozen: {@code ReleasedClientScanIT} replays what they send.
 * Today's client scans the whole cluster, and walks like them only without a read quorum or below feature level 9.
 *
 * <p>Recognises the {@code SCAN} of such a client. It walks all nodes, expects each key once, and checks by itself that
 * no home has moved: after every page it sends {@code CLUSTER NODES} on another connection. It alone gets only the keys
 * of the node's home slots.
 *
 * <p>That client scans on a connection of its own, always with the same options. Others can do the same, so such a walk
 * begins with a trial of a few empty pages. It passes if it stays on its connection, and the client's host has asked
 * for {@code CLUSTER NODES} after each of them. The cursor carries the trial.
 */
public final class HomeWalkers {

    private static final int COUNT_OF_JAVA_CLIENT = 500;
    private static final int TRIAL_PAGES = 4;
    private static final int FIELD_BITS = 16;
    private static final long TRIAL = 1L << 50;

    /** Counts {@code CLUSTER NODES} by a hash of the hosts. All loops share it, as a client's connections do them. */
    private static final AtomicIntegerArray QUESTIONS = new AtomicIntegerArray(4_096);

    private HomeWalkers() {}

    public static void onClusterNodes(RespClient client) {
        QUESTIONS.incrementAndGet(counter(client));
    }

    public static boolean mayBeOne(RespClient client, ScanOptions options) {
        return client.hasOnlyScanned() && options.count() == COUNT_OF_JAVA_CLIENT && options.pattern() != null;
    }

    public static boolean isTrial(long cursor) {
        return cursor >= TRIAL && pages(cursor) <= TRIAL_PAGES;
    }

    /** Whether the client has checked the homes since this connection got this cursor of a trial. */
    public static boolean hasChecked(RespClient client, long cursor) {
        return (char) (cursor >>> FIELD_BITS) == (char) client.id()
                && (char) cursor != (char) QUESTIONS.get(counter(client));
    }

    public static boolean isLast(long cursor) {
        return pages(cursor) == TRIAL_PAGES;
    }

    /** The cursor for the empty page that follows {@code cursor}, which is 0 or belongs to a trial. */
    public static long next(RespClient client, long cursor) {
        long pages = cursor == 0 ? 1 : pages(cursor) + 1;
        return TRIAL
                | pages << (2 * FIELD_BITS)
                | (long) (char) client.id() << FIELD_BITS
                | (char) QUESTIONS.get(counter(client));
    }

    private static long pages(long cursor) {
        return (cursor - TRIAL) >>> (2 * FIELD_BITS);
    }

    private static int counter(RespClient client) {
        return Math.floorMod(client.hosts().hashCode(), QUESTIONS.length());
    }
}
