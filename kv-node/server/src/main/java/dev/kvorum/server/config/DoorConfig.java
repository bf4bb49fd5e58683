package dev.kvorum.server.config;

import dev.kvorum.core.overload.GateConfig;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts and limits for HTTP and RESP clients. The defaults for memory follow the heap, which in the container
 * image is a quarter of the memory limit.
 *
 * @param requestTimeoutMs how long a request may take unless it sets its own timeout. A shorter time frees memory
 *     sooner when replicas do not answer. A failed home is replaced after 500 ms; a shorter timeout turns each such
 *     failover into errors.
 * @param idleTimeoutMs a connection without a request for this long is closed. A shorter time frees file descriptors; a
 *     longer one saves clients with connection pools a reconnect. 0 means what the clients of each protocol expect: 10
 *     minutes for HTTP, and never for RESP, as in Redis. TCP keep-alive then detects RESP clients that have vanished.
 * @param halfRequestTimeoutMs a request that is not complete this long after its first byte gets an error, and its
 *     connection is closed. A longer time tolerates bad networks, but holds memory longer.
 * @param clientMemoryBytes the heap that all clients may take together, on all event loops: 4 KiB for each connection,
 *     requests that are still arriving, pipelines that were sent ahead, commands on several keys, and replies that
 *     wait. One command may take two thirds of it. Beyond it, clients get {@code overloaded}, and those that do not
 *     read their replies are disconnected. At most half of the heap.
 * @param halfRequestBytes the most bytes that the arguments of incomplete RESP commands have together on one event
 *     loop, within {@code clientMemoryBytes}. A command that would exceed it is skipped and gets an error. It must hold
 *     the largest commands of all clients that you expect to send at once.
 * @param httpHeaderBytes the most bytes of an HTTP request's header lines, and of its first line. A smaller limit
 *     refuses valid requests: a percent-encoded key takes up to 3,072 bytes, and a {@code Kvorum-Context} header up to
 *     4,096.
 * @param httpSpreadMs when a node has joined or restarted, the others ask each busy HTTP client within this time to
 *     reconnect once, so that a load balancer can send it there. A longer time spreads the handshakes out, and
 *     relieves the other nodes later. 0 turns it off.
 * @param respArrayElements the most elements of a RESP command, its name included, such as the keys of one {@code
 *     MGET}. More elements take more memory, within {@code halfRequestBytes}.
 * @param respPipelineDepth the most commands of one connection that wait for their reply; further ones stay in the
 *     socket. Deeper pipelines help distant clients, but let one client hold more memory.
 * @param outputBufferBytes the most bytes of replies that one RESP connection keeps for a client that does not read
 *     them; its next commands wait. A larger buffer helps with large values, and costs memory when many clients
 *     are slow.
 * @param connections the most client connections for each event loop and protocol. A further one gets an error and is
 *     closed. Over HTTP that happens at its first request, or after {@code halfRequestTimeoutMs}. Each idle connection
 *     costs 4 KiB of {@code clientMemoryBytes} and a file descriptor.
 * @param overloadClients how many clients must be waiting on one event loop before it can count as overloaded. A client
 *     is an HTTP request, or a RESP connection with its whole pipeline. Raise it if more connections should wait rather
 *     than be refused; each can hold one command in memory beyond {@code requestQueueBytes}.
 * @param requestQueueBytes the size at which one event loop's queue of unanswered requests is full. A request counts
 *     with its key, its value and 1 KiB. Pipelines are slowed down once the queue is a quarter full. A larger queue
 *     absorbs longer bursts, and needs more heap.
 * @param durability when a replica may acknowledge a write, unless the request chooses: {@code fsync} once it is on
 *     disk, {@code os} once the operating system has it. {@code os} answers faster, but loses acknowledged writes when
 *     all hosts of a write quorum lose power at once.
 * @param scanScope what {@code SCAN} lists on {@code respPort}. With {@code cluster}, a client that walks all nodes
 *     gets each key once from every node. With {@code node}, it gets each key once, but can miss keys while homes move,
 *     and a plain client sees only one node's keys. The single endpoint and buckets with {@code oneSlot} always list
 *     the cluster.
 * @param allowedOrigins the web origins whose pages may send a {@code POST} that is not JSON, separated by commas, such
 *     as {@code https://shop.example}. This covers the admin port too. With {@code *}, any page can write to a node
 *     that its visitor's browser reaches. No CORS headers are sent, so the page cannot read the answer.
 * @param whileUsersUnknown what a restarted node of a cluster without users does, until it has reached the authority,
 *     with an HTTP request whose effect depends on its {@code Authorization} header. With {@code refuse} it answers
 *     503, because the first user may have been added while it was down. With {@code anonymous} it ignores the header
 *     if anonymous requests are allowed, which suits a gateway that passes its own tokens on. Set it back before you
 *     add a user, or that user's writes below {@code /api/v1} can go to the bucket {@code default}.
 * @param respUnknownOutcome what a RESP client gets if a write has timed out or lost its home, and the node cannot find
 *     out whether it took effect. With {@code error} it gets {@code -TIMEOUT} or {@code -NOQUORUM}, at which Celery and
 *     RQ workers exit. With {@code close} the connection is closed, as when Redis fails. Libraries then reconnect, and
 *     many send the command again, so it can count twice. Commands behind a {@code KV.*} prefix always get the error.
 */
public record DoorConfig(
        @Setting(byDefault = "2000", unit = "ms", least = 1, most = 600_000, live = true)
        int requestTimeoutMs,

        @Setting(byDefault = "0", unit = "ms", least = 0, most = 86_400_000, live = true)
        int idleTimeoutMs,

        @Setting(byDefault = "15000", unit = "ms", least = 100, most = 600_000, live = true)
        int halfRequestTimeoutMs,

        @Setting(otherwise = "three eighths of the heap, in", unit = "bytes", least = 4_194_304, most = 1L << 40)
        long clientMemoryBytes,

        @Setting(otherwise = "two thirds of clientMemoryBytes, in", unit = "bytes", least = 1_048_576, most = 1L << 40)
        long halfRequestBytes,

        @Setting(byDefault = "8192", unit = "bytes", least = 1_024, most = 1_048_576)
        int httpHeaderBytes,

        @Setting(byDefault = "60000", unit = "ms", least = 0, most = 86_400_000)
        int httpSpreadMs,

        @Setting(byDefault = "65536", least = 3, most = 1_048_576)
        int respArrayElements,

        @Setting(byDefault = "1024", least = 1, most = 65_536)
        int respPipelineDepth,

        @Setting(byDefault = "262144", unit = "bytes", least = 16_384, most = 67_108_864)
        int outputBufferBytes,

        @Setting(byDefault = "10000", least = 1, most = 1_000_000)
        int connections,

        @Setting(byDefault = "256", least = 1, most = 1_000_000)
        int overloadClients,

        @Setting(
                otherwise = "an eighth of the heap, divided among the event loops, at most 33554432",
                unit = "bytes",
                least = 65_536,
                most = 1L << 32)
        long requestQueueBytes,

        @Setting(otherwise = "what the cluster was founded with", live = true) @Nullable
        String durability,

        @Setting(byDefault = "cluster") String scanScope,

        @Setting(otherwise = "none") @Nullable String allowedOrigins,

        @Setting(byDefault = "refuse") String whileUsersUnknown,

        @Setting(byDefault = "error") String respUnknownOutcome) {

    private static final int HTTP_IDLE_MS = 600_000;
    private static final Pattern ORIGIN =
            Pattern.compile("\\*|null|[a-z][a-z0-9+.-]*://([\\w.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?");

    public DoorConfig {
        if (durability != null && !durability.equals("fsync") && !durability.equals("os")) {
            throw new InvalidConfiguration("durability is \"" + durability + "\"; use fsync or os");
        }
        if (!scanScope.equals("cluster") && !scanScope.equals("node")) {
            throw new InvalidConfiguration("scanScope is \"" + scanScope + "\"; use cluster or node");
        }
        if (!whileUsersUnknown.equals("refuse") && !whileUsersUnknown.equals("anonymous")) {
            throw new InvalidConfiguration(
                    "whileUsersUnknown is \"" + whileUsersUnknown + "\"; use refuse or anonymous");
        }
        if (!respUnknownOutcome.equals("error") && !respUnknownOutcome.equals("close")) {
            throw new InvalidConfiguration("respUnknownOutcome is \"" + respUnknownOutcome + "\"; use error or close");
        }
        if (allowedOrigins != null) {
            allowedOrigins = Stream.of(allowedOrigins.split(",", -1))
                    .map(DoorConfig::origin)
                    .collect(Collectors.joining(","));
        }
    }

    /** An origin as browsers write it: in lower case, without the default port and without a slash at its end. */
    private static String origin(String given) {
        String origin = given.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!ORIGIN.matcher(origin).matches()) {
            throw new InvalidConfiguration("allowedOrigins has \"" + given + "\"; use scheme://host[:port], or *");
        }
        return origin.replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2");
    }

    public boolean allowsOrigin(String origin) {
        return allowedOrigins != null
                && Stream.of(allowedOrigins.split(",", -1)).anyMatch(each -> each.equals("*") || each.equals(origin));
    }

    public boolean ignoresUncheckedPasswords() {
        return whileUsersUnknown.equals("anonymous");
    }

    public boolean closesAtUnknownOutcome() {
        return respUnknownOutcome.equals("close");
    }

    public boolean scansOnlyNode() {
        return scanScope.equals("node");
    }

    /** After how long an idle HTTP connection is closed. */
    public int httpIdleTimeoutMs() {
        return idleTimeoutMs == 0 ? HTTP_IDLE_MS : idleTimeoutMs;
    }

    /** The limits at which an event loop refuses client requests as overload. */
    public GateConfig gate() {
        return new GateConfig(overloadClients, requestQueueBytes);
    }
}
