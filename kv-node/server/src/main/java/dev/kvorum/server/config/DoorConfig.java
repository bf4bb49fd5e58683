package dev.kvorum.server.config;

import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.overload.GateConfig;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts and limits for HTTP and RESP clients. The defaults for memory follow the heap, which in the container
 * image is a quarter of the memory limit.
 *
 * @param requestTimeoutMs how long a request may take unless it sets its own timeout. A shorter time frees memory
 *     sooner when replicas do not answer, but causes errors in a failover, which takes 0.8 to 1.8 s.
 * @param idleTimeoutMs how long a connection may be idle before it is closed. 0 means 10 minutes for HTTP, and no limit
 *     for RESP, where TCP keep-alive detects dead clients.
 * @param tcpKeepAliveSeconds how long a client's connection may be silent before the node sends TCP keep-alive probes.
 *     Keep it below the idle timeout of your load balancer. A client whose host does not answer for as long again is
 *     disconnected, which ends its blocking command. 0 leaves the times to the kernel, which usually waits two hours.
 * @param halfRequestTimeoutMs how long a client may take to send a request, from its first byte. After that its
 *     connection is closed. It first gets an error, except over RESP in a bucket that keeps the order of a pipeline.
 * @param clientMemoryBytes the heap that all clients may use together: 4 KiB per connection, incomplete requests,
 *     pipelined commands and pending replies. One command may use two thirds of it. Beyond it, clients get
 *     {@code overloaded}, and those that do not read their replies are disconnected. It can be at most half of the
 *     heap.
 * @param halfRequestBytes the maximum size of all incomplete RESP commands on one event loop, within
 *     {@code clientMemoryBytes}. A command that would exceed it gets an error. Allow for the largest commands that your
 *     clients send concurrently.
 * @param httpHeaderBytes the maximum size of an HTTP request's headers, and of its request line. Percent-encoding can
 *     triple a key, a listing's cursor takes up to 11,300 bytes, and a {@code Kvorum-Context} header up to 4,096.
 * @param httpSpreadMs after a node has joined or restarted, the others ask each busy HTTP client to reconnect once
 *     within this time, so that a load balancer can send it there. 0 disables this.
 * @param respArrayElements the maximum number of elements in a RESP command, including its name.
 * @param respPipelineDepth the maximum number of unanswered commands on one connection, counted once per key; further
 *     ones stay in the socket. Deeper pipelines help distant clients, but use more memory.
 * @param respPipelinePauseMs after a write has failed for a temporary reason in a bucket that keeps the order of
 *     commands, later writes fail too until the client has sent nothing for so long, or five times as long if its
 *     pipeline arrives in pieces. With 0, only those fail that arrive before the error has left.
 * @param outputBufferBytes the maximum size of unread replies on one RESP connection; its next commands wait. A larger
 *     buffer helps with large values, but costs memory for slow clients.
 * @param connections the maximum number of client connections per event loop and protocol. Further ones get an error
 *     and are closed; over HTTP, at their first request or after {@code halfRequestTimeoutMs}.
 * @param overloadClients how many clients must be waiting on one event loop before it can count as overloaded. A client
 *     is an HTTP request, or a RESP connection with its whole pipeline. Raise it if more connections should wait rather
 *     than be refused; each can hold one command in memory beyond {@code requestQueueBytes}.
 * @param requestQueueBytes the size at which one event loop's queue of unanswered requests is full. A request counts
 *     with its key, its value and 1 KiB. Pipelines are slowed down once the queue is a quarter full. A larger queue
 *     absorbs longer bursts, and needs more heap.
 * @param durability when a replica acknowledges a write, unless the request chooses: {@code fsync} once it is on disk,
 *     {@code os} once the operating system has it. {@code os} is faster, but loses acknowledged writes if all hosts of
 *     a write quorum lose power at once.
 * @param stepBack whether a node whose disk, CPU or network is much worse than its peers' lets other replicas
 *     coordinate its shards. If it is too slow for its own clients, it also becomes unready and closes their
 *     connections. With {@code false}, one slow node can slow down the clients of all nodes.
 * @param scanScope what {@code SCAN} lists on {@code respPort}. With {@code cluster}, a client that scans all nodes
 *     gets each key once per node. With {@code node}, it gets each key once, but can miss keys while homes move, and a
 *     plain client sees only one node's keys. The single endpoint, and buckets with {@code oneSlot} or {@code
 *     crossSlot}, always list the cluster.
 * @param infoScope whose counters, clients and memory {@code INFO} shows on the single endpoint: those of the
 *     {@code cluster}, or of the {@code node}. Choose {@code node} if your monitoring scrapes that port of each pod and
 *     adds the figures up. {@code LATENCY HISTOGRAM}, {@code MEMORY STATS} and {@code CONFIG RESETSTAT} follow it. The
 *     numbers of keys always cover the cluster there.
 * @param allowedOrigins the web origins whose pages may send a {@code POST} that is not JSON, separated by commas, such
 *     as {@code https://shop.example}. This covers the admin port too. With {@code *}, any page can write to a node
 *     that its visitor's browser reaches. No CORS headers are sent, so the page cannot read the answer.
 * @param whileUsersUnknown how a restarted node of a cluster without users treats an HTTP request that depends on its
 *     {@code Authorization} header, until the node has reached the authority. {@code refuse} returns 503, because the
 *     first user may have been added meanwhile. {@code anonymous} ignores the header if anonymous requests are allowed,
 *     which suits a gateway that forwards its own tokens. Change it back before you add a user, or that user's writes
 *     below {@code /api/v1} can go to the bucket {@code default}.
 * @param respUnknownOutcome what a RESP client gets when the node cannot tell whether a failed write took effect.
 *     {@code error} returns {@code -TIMEOUT} or {@code -NOQUORUM}, which makes Celery and RQ workers exit.
 *     {@code close} closes the connection, as when Redis fails. Many libraries then resend the command, so it can be
 *     applied twice. Commands with a {@code KV.*} prefix always get the error.
 * @param clusterClients who may use {@code CLUSTER} in a Redis bucket or one with {@code crossSlot}. With
 *     {@code known}, the cluster clients of the common libraries can connect, while clients that detect the mode see a
 *     single server. With {@code all}, any cluster client can connect, but those that detect the mode, such as
 *     valkey-go and StackExchange.Redis, then use only database 0 and refuse commands on several slots. {@code none}
 *     suits an application that tries a cluster client first, and should fall back to a plain one.
 * @param sentinelMasters the names that {@code SENTINEL MASTERS} lists, separated by commas. redis-py and redis-rs look
 *     for their master in that list. Other libraries ask by name, and may use any. Sentinel clients that authenticate
 *     need this setting, which also stops messages on the channels that could redirect them. The list is then also
 *     shown to clients that name neither their library nor their connection, such as redis-cli and redis-py before 5.
 *     StackExchange.Redis then takes the server for a Sentinel if it has {@code CLIENT} turned off.
 */
public record DoorConfig(
        @Setting(byDefault = "2000", unit = "ms", least = 1, most = 600_000, live = true)
        int requestTimeoutMs,

        @Setting(byDefault = "0", unit = "ms", least = 0, most = 86_400_000, live = true)
        int idleTimeoutMs,

        @Setting(byDefault = "60", unit = "s", least = 0, most = 32_767)
        int tcpKeepAliveSeconds,

        @Setting(byDefault = "15000", unit = "ms", least = 100, most = 600_000, live = true)
        int halfRequestTimeoutMs,

        @Setting(otherwise = "three eighths of the heap, in", unit = "bytes", least = 4_194_304, most = 1L << 40)
        long clientMemoryBytes,

        @Setting(otherwise = "two thirds of clientMemoryBytes, in", unit = "bytes", least = 1_048_576, most = 1L << 40)
        long halfRequestBytes,

        @Setting(byDefault = "16384", unit = "bytes", least = 1_024, most = 1_048_576)
        int httpHeaderBytes,

        @Setting(byDefault = "60000", unit = "ms", least = 0, most = 86_400_000)
        int httpSpreadMs,

        @Setting(byDefault = "1048576", least = 3, most = 1_048_576)
        int respArrayElements,

        @Setting(byDefault = "1024", least = 1, most = 65_536)
        int respPipelineDepth,

        @Setting(byDefault = "50", unit = "ms", least = 0, most = 10_000)
        int respPipelinePauseMs,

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

        @Setting(otherwise = "the value in the bootstrap document", live = true) @Nullable
        String durability,

        @Setting(byDefault = "true", live = true) boolean stepBack,

        @Setting(byDefault = "cluster") String scanScope,
        @Setting(byDefault = "cluster") String infoScope,

        @Setting(otherwise = "none") @Nullable String allowedOrigins,

        @Setting(byDefault = "refuse") String whileUsersUnknown,

        @Setting(otherwise = "close in a Redis bucket or with crossSlot, and error otherwise") @Nullable
        String respUnknownOutcome,

        @Setting(byDefault = "known") String clusterClients,
        @Setting(otherwise = "mymaster") @Nullable String sentinelMasters)
        implements ConnectionLimits {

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
        if (!infoScope.equals("cluster") && !infoScope.equals("node")) {
            throw new InvalidConfiguration("infoScope is \"" + infoScope + "\"; use cluster or node");
        }
        if (!whileUsersUnknown.equals("refuse") && !whileUsersUnknown.equals("anonymous")) {
            throw new InvalidConfiguration(
                    "whileUsersUnknown is \"" + whileUsersUnknown + "\"; use refuse or anonymous");
        }
        if (respUnknownOutcome != null && !respUnknownOutcome.equals("error") && !respUnknownOutcome.equals("close")) {
            throw new InvalidConfiguration("respUnknownOutcome is \"" + respUnknownOutcome + "\"; use error or close");
        }
        if (!List.of("known", "all", "none").contains(clusterClients)) {
            throw new InvalidConfiguration("clusterClients is \"" + clusterClients + "\"; use known, all or none");
        }
        if (sentinelMasters != null
                && !Stream.of(sentinelMasters.split(",", -1))
                        .allMatch(name -> name.strip().matches("\\S+"))) {
            throw new InvalidConfiguration(
                    "sentinelMasters is \"" + sentinelMasters + "\"; use names without spaces, separated by commas");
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

    public boolean closesAtUnknownOutcome(BooleanSupplier byDefault) {
        return respUnknownOutcome == null ? byDefault.getAsBoolean() : respUnknownOutcome.equals("close");
    }

    public boolean answersClusterClients() {
        return !clusterClients.equals("none");
    }

    public boolean answersAllClusterClients() {
        return clusterClients.equals("all");
    }

    /** Whether the administrator has said that Sentinel clients connect. */
    public boolean servesSentinelClients() {
        return sentinelMasters != null;
    }

    public List<String> masterNames() {
        return sentinelMasters == null
                ? List.of("mymaster")
                : Stream.of(sentinelMasters.split(",", -1)).map(String::strip).toList();
    }

    public boolean countsOnlyNode() {
        return infoScope.equals("node");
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
