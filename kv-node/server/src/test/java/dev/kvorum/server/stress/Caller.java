package dev.kvorum.server.stress;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One connection of a wave, which sends one template and judges the answers. */
final class Caller implements AutoCloseable {

    /** A request in a bucket. */
    record Case(Template template, Bucket bucket) {}

    private static final Pattern REFUSAL = Pattern.compile("overloaded|too_large|EXECABORT");
    private static final List<String> END = List.of("RESET");
    private static final long SLOW_NS = 300_000_000;

    final Case sent;
    private final Client client;
    private final SplittableRandom random;
    private final boolean isAdmin;
    private boolean isOpen = true;

    Caller(String host, Case sent, SplittableRandom random) throws IOException {
        this.sent = sent;
        this.random = random;
        this.isAdmin = !sent.template.name().matches("\\w+:(/api)?/v1/.*");
        this.client = sent.template.isRoute()
                ? new Client(host, isAdmin ? Client.ADMIN : Client.HTTP)
                : Client.of(host, sent.bucket);
    }

    /** Returns the errors that the request should not get on a quiet node. */
    List<String> callAlone() throws IOException {
        call(0);
        return errors().toList();
    }

    /** Returns the errors that are no refusals. Every tenth caller reads late, and may be disconnected for that. */
    List<String> callInCrowd() {
        boolean isSlow = random.nextInt(10) == 0;
        try {
            call(isSlow ? SLOW_NS : 0);
        } catch (IOException broken) {
            isOpen = false;
            if (broken instanceof SocketTimeoutException || !(isSlow || isRefused())) {
                return List.of(broken.toString());
            }
        }
        return errors().filter(error -> !isRefusal(error)).toList();
    }

    static boolean isRefusal(String error) {
        return REFUSAL.matcher(error).find() && !error.contains("has run, but this node has no memory for its reply");
    }

    /** The ids of the {@link Jobs} that it has popped. */
    List<String> popped() {
        return sent.template.pops() ? client.jobs : List.of();
    }

    boolean isRefused() {
        return client.errors.stream().anyMatch(error -> error.contains("overloaded"));
    }

    /** Throws unless the connection has ended for a known reason, or still answers. */
    void ping() throws IOException {
        if (isOpen && sent.template.isRoute()) {
            client.request("GET", isAdmin ? "/health/live" : "/v1/buckets", List.of());
            client.response();
        } else if (isOpen) {
            client.require(List.of("PING"));
        }
    }

    private Stream<String> errors() {
        return client.errors.stream()
                .filter(error -> !sent.template.isNormal(error))
                .filter(error -> sent.bucket == Bucket.LEADER || !error.contains("cross_slot"));
    }

    private void call(long delayNs) throws IOException {
        List<List<String>> commands = sent.template.draw(sent.bucket, random);
        try {
            send(commands);
        } catch (IOException cutOff) {
            // A node that refuses a large request may close the connection. Its refusal must still be there to read.
            isOpen = false;
        }
        LockSupport.parkNanos(delayNs);
        if (sent.template.isRoute()) {
            isOpen &= client.response() != null
                    && !(isRefused() && commands.getFirst().size() > 1);
            return;
        }
        for (int left = commands.size(); left > 0; left--) {
            client.reply();
        }
        isOpen &= !sent.template.name().equals("QUIT");
        if (isOpen) {
            // A subscription has a reply for each name, and messages may follow.
            client.send(List.of(END));
            String reply = client.reply();
            while (!reply.equals("+RESET")) {
                reply = client.reply();
            }
        }
    }

    private void send(List<List<String>> commands) throws IOException {
        if (sent.template.isRoute()) {
            List<String> words = commands.getFirst();
            String[] route = sent.template.name().split(":", 2);
            String path =
                    route[1].replace("{bucket}", sent.bucket.settings.name()).replace("{key}", "") + words.getFirst();
            client.request(route[0], path.replaceFirst("\\?$", ""), words.subList(1, words.size()));
        } else {
            client.send(commands);
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
