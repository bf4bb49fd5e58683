package dev.kvorum.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLHandshakeException;

/**
 * The doors of one cluster. A request goes to the node that answered last, and on to the others if that fails. Any
 * thread may call. Calls block, and throw a {@link FailedException} if no node answers or a login is needed.
 */
public final class Connection implements AutoCloseable {

    private static final int NODES_AT_ONCE = 8;

    /** So many bytes must move within a request's patience, or the node counts as stalled. */
    private static final int MIN_PROGRESS_BYTES = 65_536;

    private final Route route;
    private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();
    private final AtomicInteger dialled = new AtomicInteger();
    private volatile String favourite = "";

    /** An attempt has failed, and another node, or fresh Secrets, may do better. */
    private static final class Missed extends FailedException {
        private final boolean isLoginRefused;

        Missed(String message, boolean isLoginRefused) {
            super(message);
            this.isLoginRefused = isLoginRefused;
        }
    }

    /** An answer, whose body is left in {@code rest} if it is a stream. */
    private record Reply(Answer answer, InputStream rest) {}

    /** Reads an answer, and adds to {@code movedBytes} what arrives of a body that is waited for. */
    @FunctionalInterface
    private interface Receiver {
        HttpResponse.BodySubscriber<Reply> receive(HttpResponse.ResponseInfo head, AtomicLong movedBytes);
    }

    Connection(Route route) {
        this.route = route;
    }

    /** The cluster's Kubernetes objects; empty if it was named by its address. */
    public Optional<Resources> resources() {
        return route.resources();
    }

    public Login login() {
        return route.login();
    }

    /** What to tell the user when the RESP door asks for a login. */
    public String loginAdvice() {
        return route.loginAdvice(Port.RESP);
    }

    /** The bucket for a command that names none. Fails if that is ambiguous. */
    public String defaultBucket() {
        return new DefaultBucket(this, route).find();
    }

    /** The names of the present nodes, sorted. Call it before you name a node in a request. */
    public List<String> nodes() {
        return route.nodes(this);
    }

    /** A document below {@code /admin/v1/}, from any node. */
    public JsonNode admin(String path) {
        return send(Request.admin("GET", path)).json();
    }

    public JsonNode admin(String node, String path) {
        return send(node, Request.admin("GET", path)).json();
    }

    /** The first answer whose status is below 500, or that blames the backup store, which all nodes share. */
    public Answer send(Request request) {
        return atAnyNode(request.port, node -> send(node, request));
    }

    public Answer send(String node, Request request) {
        return exchange(node, request, Connection::whole).answer();
    }

    /** The body of a success as it arrives, without a time limit. The caller closes it. */
    public InputStream stream(Request request) {
        Receiver streamed = (head, movedBytes) -> head.statusCode() != 200
                ? whole(head, movedBytes)
                : BodySubscribers.mapping(
                        BodySubscribers.ofInputStream(),
                        rest -> new Reply(new Answer(200, head.headers(), new byte[0]), rest));
        Reply reply = atAnyNode(request.port, node -> exchange(node, request, streamed));
        if (reply.answer().status() != 200) {
            throw new FailedException(reply.answer().detail());
        }
        return reply.rest();
    }

    private static HttpResponse.BodySubscriber<Reply> whole(HttpResponse.ResponseInfo head, AtomicLong movedBytes) {
        List<byte[]> pieces = new ArrayList<>();
        return BodySubscribers.mapping(
                BodySubscribers.ofByteArrayConsumer(piece -> piece.ifPresent(bytes -> {
                    pieces.add(bytes);
                    movedBytes.addAndGet(bytes.length);
                })),
                _ -> new Reply(
                        new Answer(head.statusCode(), head.headers(), joined(pieces)), InputStream.nullInputStream()));
    }

    private static byte[] joined(List<byte[]> pieces) {
        ByteBuffer all = ByteBuffer.allocate(
                pieces.stream().mapToInt(piece -> piece.length).sum());
        pieces.forEach(all::put);
        return all.array();
    }

    /** A socket to the RESP door, after the TLS handshake and before the login. Each call begins at another node. */
    public Socket dialResp() throws IOException {
        List<String> entries = new ArrayList<>(route.entries(Port.RESP));
        Collections.rotate(entries, -dialled.getAndIncrement());
        String last = "";
        for (String node : entries) {
            try {
                return route.endpoint(node, Port.RESP).socket();
            } catch (IOException e) {
                last = silence(node, Port.RESP, e);
                route.hangUp(node);
            }
        }
        route.forget();
        throw new IOException(last);
    }

    /**
     * Asks the nodes, a few at a time, and tells {@code failed} of each that gives no answer, and why. Of many nodes it
     * keeps no tunnels, because each is a process.
     */
    public <T> SortedMap<String, T> each(
            List<String> nodes, Function<String, T> question, BiConsumer<String, String> failed) {
        SortedMap<String, T> answers = new TreeMap<>();
        Function<String, Runnable> asking = node -> {
            try {
                T answer = question.apply(node);
                return () -> answers.put(node, answer);
            } catch (FailedException e) {
                return () -> failed.accept(node, FailedException.describe(e));
            } finally {
                if (nodes.size() > NODES_AT_ONCE && !node.equals(favourite)) {
                    route.hangUp(node);
                }
            }
        };
        nodes.stream().gather(Gatherers.mapConcurrent(NODES_AT_ONCE, asking)).forEach(Runnable::run);
        return answers;
    }

    private <T> T atAnyNode(Port port, Function<String, T> attempt) {
        try {
            return inTurn(port, attempt);
        } catch (Missed missed) {
            if (favourite.isEmpty()) {
                throw missed;
            }
            // It has worked before, so pods, keys or the password may have been replaced since.
            route.forget();
            return inTurn(port, attempt);
        }
    }

    private <T> T inTurn(Port port, Function<String, T> attempt) {
        List<String> entries = new ArrayList<>(route.entries(port));
        Collections.rotate(entries, -Math.max(0, entries.indexOf(favourite)));
        Missed first = null;
        for (String node : entries) {
            try {
                T result = attempt.apply(node);
                favourite = node;
                return result;
            } catch (Missed missed) {
                if (missed.isLoginRefused) {
                    throw missed;
                }
                first = first == null ? missed : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    private Reply exchange(String node, Request request, Receiver receiver) {
        AtomicLong movedBytes = new AtomicLong();
        CompletableFuture<HttpResponse<Reply>> pending = begin(node, request, receiver, movedBytes);
        try {
            // The request's own timeout ends with the head of the answer.
            Reply reply = await(pending, request.patience(), movedBytes).body();
            check(node, request, reply.answer());
            return reply;
        } catch (ExecutionException | TimeoutException e) {
            pending.cancel(true);
            route.hangUp(node);
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            boolean isUnsent = cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLHandshakeException;
            throw failure(silence(node, request.port, cause), request.isRepeatable || isUnsent);
        } catch (InterruptedException e) {
            pending.cancel(true);
            throw FailedException.interrupted(e);
        }
    }

    private static <T> T await(CompletableFuture<T> pending, Duration patience, AtomicLong movedBytes)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            long beforeBytes = movedBytes.get();
            try {
                return pending.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException silence) {
                if (movedBytes.get() - beforeBytes < MIN_PROGRESS_BYTES) {
                    throw silence;
                }
            }
        }
    }

    private CompletableFuture<HttpResponse<Reply>> begin(
            String node, Request request, Receiver receiver, AtomicLong movedBytes) {
        try {
            Endpoint endpoint = route.endpoint(node, request.port);
            String trust = endpoint.tls()
                    .map(tls -> endpoint.name() + tls.cas() + tls.pinned())
                    .orElse("plain");
            return clients.computeIfAbsent(trust, _ -> endpoint.client())
                    .sendAsync(
                            request.to(endpoint.origin(), route.authorization(request.port), movedBytes),
                            head -> receiver.receive(head, movedBytes));
        } catch (IOException e) {
            throw failure(silence(node, request.port, e), true);
        }
    }

    private void check(String node, Request request, Answer answer) {
        if (answer.status() == 401) {
            String what = route.authorization(request.port).isEmpty()
                    ? "the cluster requires authentication"
                    : "the cluster refuses the password or token";
            throw new Missed(what + ".\n" + route.loginAdvice(request.port), true);
        } else if (answer.status() == 403 && answer.code().equals("tls_required")) {
            throw new Missed("the cluster requires TLS: use https:// in its address", true);
        } else if (answer.status() >= 500 && !answer.code().equals("backup_store_failed")) {
            boolean isUnapplied =
                    Json.text(Json.parse(answer.text()), "outcome").equals("not_applied");
            throw failure(node + ": " + answer.detail(), request.isRepeatable || isUnapplied);
        }
    }

    private static FailedException failure(String message, boolean mayGoOn) {
        return mayGoOn
                ? new Missed(message, false)
                : new FailedException(message + "; the request may have taken effect");
    }

    private String silence(String node, Port port, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                // After the pod's name, the JDK tries the tunnel's address, and reports only that.
                boolean lacksPod = resources().isPresent()
                        && FailedException.describe(cause).contains("matching IP address");
                String why = lacksPod ? "it does not name the pod" : cause.getMessage();
                return "the certificate of " + node + " is not trusted (" + why + ").\n"
                        + (port == Port.ADMIN
                                ? "Give --admin-ca with peer-N.crt, or with ca.crt of the Secret CLUSTER-admin."
                                : "Give --ca with the cluster's ca.crt, and use a name that the certificate has.");
            }
        }
        return node + " does not answer (" + FailedException.describe(failure) + ")";
    }

    @Override
    public void close() {
        clients.values().forEach(HttpClient::shutdownNow);
        route.close();
    }
}
