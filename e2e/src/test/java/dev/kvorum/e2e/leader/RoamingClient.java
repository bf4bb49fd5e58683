package dev.kvorum.e2e.leader;

import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Redis connection for one thread. After a failure, it connects to a random node, whether that is healthy or not. It
 * repeats no request, and an error that no fault explains fails the test.
 */
final class RoamingClient implements AutoCloseable {

    private static final int PORT = 6380;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern REFUSED = Pattern.compile("-(CLUSTERDOWN|BUSY|LOADING) ");
    private static final Pattern UNKNOWN = Pattern.compile("-(TIMEOUT|NOQUORUM|ERR (overloaded|starting|fenced)) ");

    /** A request has failed in a way that a fault explains. */
    static final class Unavailable extends RuntimeException {
        final boolean mayBeApplied;

        private Unavailable(String kind, boolean mayBeApplied) {
            super(kind);
            this.mayBeApplied = mayBeApplied;
        }
    }

    private final Supplier<List<Node>> nodes;
    private final String bucket;
    private @Nullable RedisTalk talk;

    RoamingClient(Supplier<List<Node>> nodes, String bucket) {
        this.nodes = nodes;
        this.bucket = bucket;
    }

    /** The content of a string or a number. */
    static String text(Said reply) {
        String head = reply.head();
        if (isNull(reply) || "$:".indexOf(head.charAt(0)) < 0) {
            throw new AssertionError("expected a value, but got " + reply);
        }
        return head.substring(head.startsWith(":") ? 1 : head.indexOf(' ') + 1);
    }

    static List<Long> numbers(Said reply) {
        if (!reply.head().startsWith("*")) {
            throw new AssertionError("expected an array, but got " + reply);
        }
        return reply.elements().stream().map(one -> Long.valueOf(text(one))).toList();
    }

    static boolean isNull(Said reply) {
        return reply.head().equals("$-1") || reply.head().equals("*-1");
    }

    Said call(String... words) {
        return pipeline(List.of(List.of(words)));
    }

    Said call(String command, List<String> arguments) {
        return call(Stream.concat(Stream.of(command), arguments.stream()).toArray(String[]::new));
    }

    /** Returns the reply of {@code EXEC}. */
    Said multi(List<List<String>> commands) {
        List<List<String>> all = new ArrayList<>(commands);
        all.addFirst(List.of("MULTI"));
        all.add(List.of("EXEC"));
        return pipeline(all);
    }

    /** Returns the last reply, or throws for the first error. */
    Said pipeline(List<List<String>> commands) {
        try {
            List<Said> replies = connection().askParsed(commands);
            replies.forEach(reply -> requireSuccess(reply.head()));
            return replies.getLast();
        } catch (IOException lost) {
            close();
            throw new Unavailable("no reply", true);
        }
    }

    private void requireSuccess(String reply) {
        if (reply.startsWith("-")) {
            close();
            boolean isUnknown = UNKNOWN.matcher(reply).lookingAt();
            if (!isUnknown && !REFUSED.matcher(reply).lookingAt()) {
                throw new AssertionError(reply);
            }
            throw new Unavailable(reply.substring(1, reply.indexOf(' ')), isUnknown);
        }
    }

    private RedisTalk connection() {
        if (talk == null) {
            List<Node> all = nodes.get();
            Node node = all.get(ThreadLocalRandom.current().nextInt(all.size()));
            try {
                talk = new RedisTalk(RedisTalk.connect(node.address(), PORT, TIMEOUT)).prepare("KV.BUCKET", bucket);
            } catch (IOException down) {
                throw new Unavailable("no connection", false);
            }
        }
        return talk;
    }

    /** The next request connects again. */
    @Override
    public void close() {
        if (talk != null) {
            talk.close();
            talk = null;
        }
    }
}
