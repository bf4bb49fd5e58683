package dev.kvorum.e2e.leader;

import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A Redis connection for one thread. After a failure, it connects to a random node, whether that is healthy or not. It
 * repeats no request, and an error that no fault explains fails the test.
 */
public final class RoamingClient implements AutoCloseable {

    public static final int PORT = 6380;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POP_TIMEOUT = Duration.ofSeconds(75);
    private static final Pattern REFUSED = Pattern.compile("-(CLUSTERDOWN|BUSY|LOADING) ");
    private static final Pattern UNKNOWN = Pattern.compile("-(TIMEOUT|NOQUORUM|ERR (overloaded|starting|fenced)) ");

    /** With {@code ERR}, some replica may have stored the write. */
    private static final Pattern FULL = Pattern.compile("-(READONLY|ERR storage_full) ");

    /** A request has failed in a way that a fault explains. */
    public static final class Unavailable extends RuntimeException {
        public final boolean mayBeApplied;

        public Unavailable(String kind, boolean mayBeApplied) {
            super(kind);
            this.mayBeApplied = mayBeApplied;
        }
    }

    /** Opens a connection to some node. */
    public interface Connector {
        RedisTalk open() throws IOException;
    }

    private final Connector connector;
    private final boolean mayTimeOut;
    private boolean mayMeetFullDisks;
    private @Nullable RedisTalk talk;

    RoamingClient(Supplier<List<Node>> nodes, String bucket) {
        this.mayTimeOut = true;
        this.connector = () -> {
            List<Node> all = nodes.get();
            Node node = all.get(ThreadLocalRandom.current().nextInt(all.size()));
            return new RedisTalk(RedisTalk.connect(node.address(), PORT, TIMEOUT)).prepare("KV.BUCKET", bucket);
        };
    }

    /** The connections must have a timeout that outlasts every fault, because reaching it fails the test. */
    public RoamingClient(Connector connector) {
        this.mayTimeOut = false;
        this.connector = connector;
    }

    public RoamingClient withFullDisks() {
        mayMeetFullDisks = true;
        return this;
    }

    /** The content of a string or a number. */
    public static String text(Said reply) {
        String head = reply.head();
        if (isNull(reply) || "$:".indexOf(head.charAt(0)) < 0) {
            throw new AssertionError("expected a value, but got " + reply);
        }
        return head.substring(head.startsWith(":") ? 1 : head.indexOf(' ') + 1);
    }

    public static List<Long> numbers(Said reply) {
        if (!reply.head().startsWith("*")) {
            throw new AssertionError("expected an array, but got " + reply);
        }
        return reply.elements().stream().map(one -> Long.valueOf(text(one))).toList();
    }

    public static boolean isNull(Said reply) {
        return reply.head().equals("$-1") || reply.head().equals("*-1");
    }

    public Said call(String... words) {
        return pipeline(List.of(List.of(words)));
    }

    public Said call(String command, List<String> arguments) {
        return call(Stream.concat(Stream.of(command), arguments.stream()).toArray(String[]::new));
    }

    /** Returns the reply of {@code EXEC}. */
    public Said multi(List<List<String>> commands) {
        List<List<String>> all = new ArrayList<>(commands);
        all.addFirst(List.of("MULTI"));
        all.add(List.of("EXEC"));
        return pipeline(all);
    }

    /** Returns the last reply, or throws for the first error. */
    public Said pipeline(List<List<String>> commands) {
        return ask(commands, null);
    }

    /** Sends a blocking pop, which may wait for a minute to learn whether it has taken an element. */
    public Said pop(String... words) {
        return ask(List.of(List.of(words)), POP_TIMEOUT);
    }

    private Said ask(List<List<String>> commands, @Nullable Duration timeout) {
        try {
            List<Said> replies = timeout == null
                    ? connection().askParsed(commands)
                    : connection().askParsed(commands, timeout);
            replies.forEach(reply -> requireSuccess(reply.head()));
            return replies.getLast();
        } catch (IOException lost) {
            close();
            requireExplained(lost);
            throw new Unavailable("no reply", true);
        }
    }

    /** Repeats the requests after a failure. A wrong answer fails at once. */
    public void untilAnswered(Duration patience, Runnable requests) {
        Awaitility.await("an answer")
                .atMost(patience)
                .pollInSameThread()
                .ignoreException(Unavailable.class)
                .until(() -> {
                    requests.run();
                    return true;
                });
    }

    /** Fails the test if the connection has hung. */
    public void requireExplained(IOException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof RedisTalk.ErrorReply) {
            requireSuccess("-" + cause.getMessage());
        }
        if (!mayTimeOut && (failure instanceof SocketTimeoutException || cause instanceof SocketTimeoutException)) {
            throw new AssertionError("a connection has hung", failure);
        }
    }

    /** For an error reply, throws {@link Unavailable} if a fault explains it, and otherwise fails the test. */
    public void requireSuccess(String reply) {
        if (reply.startsWith("-")) {
            close();
            boolean isFull = mayMeetFullDisks && FULL.matcher(reply).lookingAt();
            boolean isUnknown = UNKNOWN.matcher(reply).lookingAt() || (isFull && reply.startsWith("-ERR"));
            if (!isUnknown && !isFull && !REFUSED.matcher(reply).lookingAt()) {
                throw new AssertionError(reply);
            }
            throw new Unavailable(reply.substring(1, reply.indexOf(' ')), isUnknown);
        }
    }

    private RedisTalk connection() {
        if (talk == null) {
            try {
                talk = connector.open();
            } catch (IOException down) {
                requireExplained(down);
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
