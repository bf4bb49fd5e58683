package dev.kvorum.server.node;

import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** One connection that uses {@code KV.SNAPSHOT}. */
final class SnapshotClient implements AutoCloseable {

    private final RedisTalk talk;

    SnapshotClient(String host) throws IOException {
        talk = new RedisTalk(host, 6379);
    }

    Said ask(String command) {
        try {
            return talk.askParsed(Redis.parse(command)).getFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Begins a snapshot, and returns {@code :1} or the error. */
    String attempt(String prefix) {
        String reply = ask("KV.SNAPSHOT BEGIN ONE " + prefix).head();
        while (reply.equals("+OK") || reply.equals(":0")) {
            reply = ask("KV.SNAPSHOT AWAIT").head();
        }
        return reply;
    }

    void take(String prefix) {
        LoopbackNodes.awaitTrue("a snapshot is taken", () -> attempt(prefix).equals(":1"));
    }

    /** Each string as {@code key=value}. An error ends the list. */
    List<String> strings() {
        List<String> all = new ArrayList<>();
        for (int number = 0; ; number++) {
            Said page = ask("KV.SNAPSHOT PAGE " + number);
            if (page.elements().isEmpty()) {
                all.add(page.head());
                return all;
            }
            page.elements().getLast().elements().forEach(entry -> all.add(text(entry, 1) + "=" + text(entry, 6)));
            if (page.elements().getFirst().head().equals(":0")) {
                return all;
            }
        }
    }

    private static String text(Said entry, int place) {
        return entry.elements().get(place).head().replaceFirst("^\\$\\d+ ", "");
    }

    @Override
    public void close() {
        talk.close();
    }
}
