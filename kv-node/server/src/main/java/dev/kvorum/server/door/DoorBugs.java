package dev.kvorum.server.door;

import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions that a door throws while it reads a request or writes an answer. A door holds no state of the
 * cluster, so such an exception costs the connection, and the node goes on. May be used from any thread.
 */
public final class DoorBugs {

    private static final Logger LOG = LoggerFactory.getLogger(DoorBugs.class);
    private static final int FRAMES = 8;

    private DoorBugs() {}

    /** Logs one line without a whole stack trace, because a client can repeat the request as often as it likes. */
    public static void log(String client, Throwable bug) {
        LOG.warn(
                "internal error while serving {}: {} at {}",
                client,
                bug.toString(),
                Arrays.stream(bug.getStackTrace()).limit(FRAMES).toList());
    }
}
