package dev.kvorum.server.config;

import dev.kvorum.core.overload.GateConfig;
import org.jspecify.annotations.Nullable;

/**
 * What clients may ask of the HTTP and RESP doors before they are refused. Limits bound memory: one loop holds at most
 * {@code connections × (respPipelineDepth replies + outputBufferBytes)}, and in practice far less.
 *
 * @param requestTimeoutMs how long a request may take when it does not say. A shorter time frees memory sooner when
 *     replicas are silent; one shorter than a change of home (500 ms) turns each such change into errors.
 * @param idleTimeoutMs a connection without a request for so long is closed. Shorter frees descriptors, longer spares
 *     clients that pool connections a reconnect. 0 is what clients of each protocol expect: over HTTP 10 minutes, over
 *     RESP never, as Redis does; peers that are gone without a word are found by TCP's keep-alive.
 * @param halfRequestTimeoutMs a request that is not complete so long after its first byte is answered with an error,
 *     and its connection closed. Shorter frees the memory of slow senders, longer serves bad links.
 * @param halfRequestBytes the most memory that incomplete RESP requests take together on one loop; a connection that
 *     would add more is answered with an error and closed. It must hold the largest commands of the clients that you
 *     expect at once.
 * @param httpHeaderBytes the most bytes of an HTTP request's header lines, and of its first line. Smaller refuses keys
 *     and contexts that are allowed: a key takes up to 3,072 bytes when percent-encoded, a context 4,096.
 * @param respArrayElements the most elements of a RESP command, its name included, such as the keys of one
 *     {@code MGET}. More elements mean more memory per command, which {@code halfRequestBytes} bounds while it arrives.
 * @param respPipelineDepth the most commands of one connection that wait for their reply; the next ones stay in the
 *     socket. Deeper pipelines help clients far away, and let one client hold more memory.
 * @param outputBufferBytes the most bytes of replies that one RESP connection keeps for a client that does not read
 *     them; its next requests stay in the socket. Larger lets more large values be read at once for one client, smaller
 *     saves memory when many clients are slow.
 * @param connections the most client connections of one loop and door. The next is answered with an error and closed;
 *     over HTTP, which answers only what was asked, at its first request or after {@code halfRequestTimeoutMs}. Each
 *     idle one costs about 3 KiB and a file descriptor.
 * @param overloadClients how many clients may wait at one loop before it can count as overloaded. A client is an HTTP
 *     request, or a RESP connection with its whole pipeline. Raise it for more connections that should wait rather than
 *     be refused; each can hold one command in memory beyond {@code requestQueueBytes}.
 * @param requestQueueBytes the size at which the queue of one loop's unanswered requests is full. A request counts its
 *     key, its value and 1 KiB. Pipelines are slowed down from a quarter of it on. Larger rides out longer bursts, and
 *     needs more heap.
 * @param durability what a write must have reached on a replica before that replica counts, when the request does not
 *     say: {@code fsync} for the disk, {@code os} for the operating system. {@code os} answers faster, and loses
 *     acknowledged writes when W machines lose power at once.
 */
public record DoorConfig(
        @Setting(byDefault = "2000", unit = "ms", least = 1, most = 600_000, live = true)
        int requestTimeoutMs,

        @Setting(byDefault = "0", unit = "ms", least = 0, most = 86_400_000, live = true)
        int idleTimeoutMs,

        @Setting(byDefault = "15000", unit = "ms", least = 100, most = 600_000, live = true)
        int halfRequestTimeoutMs,

        @Setting(byDefault = "67108864", unit = "bytes", least = 1_048_576, most = 1L << 40)
        long halfRequestBytes,

        @Setting(byDefault = "8192", unit = "bytes", least = 1_024, most = 1_048_576)
        int httpHeaderBytes,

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

        @Setting(byDefault = "33554432", unit = "bytes", least = 65_536, most = 1L << 32)
        long requestQueueBytes,

        @Setting(otherwise = "what the cluster was founded with", live = true) @Nullable
        String durability) {

    private static final int HTTP_IDLE_MS = 600_000;

    public DoorConfig {
        if (durability != null && !durability.equals("fsync") && !durability.equals("os")) {
            throw new InvalidConfiguration("durability is \"" + durability + "\"; use fsync or os");
        }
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
