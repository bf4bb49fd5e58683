package dev.kvorum.sim.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.resp.Words;
import java.util.List;

/**
 * What a client sends: one command, or the commands of a transaction.
 *
 * @param number its place on its connection
 */
record Command(int number, List<Words> words) {
    /** A reply on its way to the client. */
    record Reply(Command command, ClientReply content) {
        int sizeBytes() {
            return 16 + (int) content.heapBytes();
        }
    }

    String name() {
        return words.getFirst().name();
    }

    boolean writes() {
        return !name().equals("LRANGE") || words.size() > 1;
    }
}
