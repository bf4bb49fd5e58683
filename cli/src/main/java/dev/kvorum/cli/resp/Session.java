package dev.kvorum.cli.resp;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Pipelines commands to a server, and repeats them after overload or a lost connection. For one thread. */
public final class Session implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern PASSING = Pattern.compile(
            "(BUSY|LOADING|CLUSTERDOWN|NOQUORUM|TIMEOUT|TRYAGAIN|MASTERDOWN|ERR (overloaded|starting|fenced)"
                    // A long reply to a read was lost before it began.
                    + "|ERR timeout the command has run,) ");
    private static final Pattern HOPELESS = Pattern.compile("(NOAUTH|READONLY|OOM|MISCONF|NOREPLICAS"
            + "|ERR (storage_full|bucket_unknown|tls_required|snapshot_lost)) ");

    private final String name;
    private final Dialer dialer;
    private final List<Words> greeting;
    private List<Object> prefix = List.of();
    private @Nullable Wire wire;
    private boolean hasAnswered;
    private String trouble = "";

    /** Opens a connection, if possible to another node than the last time. */
    @FunctionalInterface
    public interface Dialer {
        Socket dial() throws IOException;
    }

    /** Commands that can be repeated together, and who gets their replies, once, as the items of one. */
    public record Call(List<Words> commands, Consumer<Reply> then) {}

    public Session(String name, Dialer dialer, List<Words> login, List<Words> choice) {
        this.name = name;
        this.dialer = dialer;
        this.greeting = Stream.concat(login.stream(), choice.stream()).toList();
    }

    /** A session in a bucket of Kvorum. User and password may be empty. */
    public static Session inBucket(String bucket, Dialer dialer, String user, String password) {
        return new Session("the cluster", dialer, Words.login(user, password), List.of(Words.of("KV.BUCKET", bucket)));
    }

    /**
     * Sends all further commands behind these words, if there are any. They name something that ends with the
     * connection, so overload is then no reason to try another node.
     */
    public void stayBehind(Object... words) {
        prefix = List.of(words);
    }

    /** The reply to a command that must succeed. */
    public Reply ask(Object... words) {
        Reply reply = attempt(words);
        reply.error().ifPresent(this::refuse);
        return reply;
    }

    /** The reply to a command that may be refused. */
    public Reply attempt(Object... words) {
        return attempt(List.of(Words.of(words))).item(0);
    }

    public Reply attempt(List<Words> commands) {
        List<Reply> replies = new ArrayList<>();
        run(List.of(new Call(commands, replies::add)));
        return replies.getFirst();
    }

    /** Never repeats the commands. Empty after a lost connection or overload, when any of them may have run. */
    public Optional<Reply> attemptOnce(List<Words> commands) {
        List<Reply> replies = new ArrayList<>();
        round(List.of(new Call(commands, replies::add)));
        return replies.stream().findFirst();
    }

    /** Returns when each call has succeeded or was refused for good. They may take effect in any order. */
    public void run(List<Call> calls) {
        List<Call> open = calls;
        long sinceNs = System.nanoTime();
        for (int failures = 0; !open.isEmpty(); failures++) {
            pause(Math.min(2_000, 20L * failures * failures));
            List<Call> left = round(open);
            if (left.size() < open.size()) {
                sinceNs = System.nanoTime();
                failures = 0;
            } else if (!hasAnswered || System.nanoTime() - sinceNs > PATIENCE.toNanos()) {
                throw new TransferException(name + " is unavailable: " + trouble);
            } else if (prefix.isEmpty()) {
                // This node may be cut off from the others.
                close();
            }
            open = left;
        }
    }

    private List<Call> round(List<Call> calls) {
        List<Call> left = new ArrayList<>();
        int done = 0;
        try {
            Wire open = wire == null ? connect() : wire;
            wire = open;
            open.send(calls.stream()
                    .flatMap(call -> call.commands().stream())
                    .map(command -> prefix.isEmpty() ? command : command.behind(prefix))
                    .toList());
            for (; done < calls.size(); done++) {
                Call call = calls.get(done);
                Reply reply = open.read(call.commands());
                if (mustRepeat(reply)) {
                    left.add(call);
                } else {
                    call.then().accept(reply);
                }
            }
        } catch (IOException e) {
            trouble = Objects.toString(e.getMessage(), "the connection was lost");
            close();
            left.addAll(calls.subList(done, calls.size()));
        } catch (RuntimeException e) {
            // The next command would get a reply that is still under way.
            close();
            throw e;
        }
        return left;
    }

    /** A further connection, which belongs to the caller. */
    public Wire connect() throws IOException {
        Wire fresh = new Wire(dialer.dial());
        try {
            greet(fresh);
            return fresh;
        } catch (IOException | TransferException e) {
            fresh.close();
            throw e;
        }
    }

    private void greet(Wire fresh) throws IOException {
        for (Words command : greeting) {
            fresh.send(List.of(command));
            Reply reply = fresh.read();
            if (mustRepeat(reply)) {
                throw new IOException(trouble);
            }
            // A cluster without users ignores a password over HTTP too. Redis echoes an unknown command's arguments.
            reply.error()
                    .filter(error -> !error.startsWith("ERR AUTH is not available"))
                    .map(error -> error.replaceFirst(", with args.*", ""))
                    .ifPresent(this::refuse);
        }
    }

    private boolean mustRepeat(Reply reply) {
        hasAnswered = true;
        Optional<String> error = reply.error();
        error.filter(text -> HOPELESS.matcher(text).lookingAt()).ifPresent(this::refuse);
        trouble = error.orElse(trouble);
        return error.isPresent() && PASSING.matcher(trouble).lookingAt();
    }

    private void refuse(String error) {
        throw new TransferException(name + " refuses: " + error);
    }

    public static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TransferException("interrupted");
        }
    }

    @Override
    public void close() {
        if (wire != null) {
            wire.close();
            wire = null;
        }
    }
}
