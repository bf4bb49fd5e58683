package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * One operation, as a client asked for it. The key of a program is its first key, until it is
 * {@linkplain #routedTo routed} to another.
 *
 * @param context the version that the client has seen of this key; null when it sent none
 * @param contextHlc the highest timestamp that the client has seen with that context, 0 without one
 * @param timeoutMs how many milliseconds are left from now until the client gives up
 * @param id by which the home recognises a repeated write; null when the client sent none. Reads ignore it
 * @param explain whether the client wants to know how the request was carried out
 * @param connection tells apart the connections whose programs share a home's time; 0 if it is not known
 * @param replyBytes the largest reply for which the client's node has room ({@link ReplyLimit}); 0 for any
 * @param formerKey the key that a request with an id had before it was routed to another; otherwise null
 * @param presence of a write's client; null on other nodes, and for the node's own requests
 */
public record ClientRequest(
        Key key,
        Operation operation,
        Levels levels,
        @Nullable Version context,
        long contextHlc,
        int timeoutMs,
        @Nullable RequestId id,
        boolean explain,
        int connection,
        Use use,
        long replyBytes,
        @Nullable Key formerKey,
        @Nullable Presence presence) {

    /** What a connection has made the request for. */
    public enum Use {
        PLAIN,
        /** See {@link #joined}. */
        JOINED,
        /** See {@link #asTry}. Other nodes get such a request as a plain one. */
        TRY
    }

    public ClientRequest(
            Key key, Operation operation, Levels levels, @Nullable Version context, long contextHlc, int timeoutMs) {
        this(key, operation, levels, context, contextHlc, timeoutMs, null, false, 0, Use.PLAIN, 0, null, null);
    }

    public ClientRequest(
            Key key,
            Operation operation,
            Levels levels,
            @Nullable Version context,
            long contextHlc,
            int timeoutMs,
            @Nullable RequestId id,
            boolean explain,
            int connection) {
        this(key, operation, levels, context, contextHlc, timeoutMs, id, explain, connection, Use.PLAIN, 0, null, null);
    }

    /** The same request for the leader of another key to coordinate. Its receipt stays where it was (rule T20). */
    public ClientRequest routedTo(Key other) {
        if (other.equals(key)) {
            return this;
        }
        Key former = id == null ? null : keyOfReceipt();
        return new ClientRequest(
                other,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                connection,
                use,
                replyBytes,
                former,
                presence);
    }

    /** The key that all attempts with this id have in common, wherever each was routed. */
    public Key keyOfReceipt() {
        return formerKey == null ? key : formerKey;
    }

    public ClientRequest withOperation(Operation other) {
        return new ClientRequest(
                key,
                other,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                connection,
                use,
                replyBytes,
                formerKey,
                presence);
    }

    public ClientRequest withId(@Nullable RequestId given) {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                given,
                explain,
                connection,
                use,
                replyBytes,
                formerKey,
                presence);
    }

    public ClientRequest from(int sender) {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                sender,
                use,
                replyBytes,
                formerKey,
                presence);
    }

    /** The same request as one of this client. A read needs no presence, because it harms nobody if it runs late. */
    public ClientRequest of(@Nullable Presence client) {
        return operation.onlyReads()
                ? this
                : new ClientRequest(
                        key,
                        operation,
                        levels,
                        context,
                        contextHlc,
                        timeoutMs,
                        id,
                        explain,
                        connection,
                        use,
                        replyBytes,
                        formerKey,
                        client);
    }

    /**
     * Marks a program of commands that can also run one by one. If it writes and its reply is large, it is refused
     * with {@link ErrorCode#VALUE_TOO_LARGE}, so that the outcome of a write never depends on a read beside it.
     */
    public ClientRequest joined() {
        return withUse(Use.JOINED);
    }

    /**
     * Marks a try of a blocking command. If it has had to wait for its shard's home, it is answered with
     * {@link ClientReply.Failed#HANDED_BACK} instead of being routed again, because its client may have left meanwhile.
     */
    public ClientRequest asTry() {
        return withUse(Use.TRY);
    }

    private ClientRequest withUse(Use other) {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                connection,
                other,
                replyBytes,
                formerKey,
                presence);
    }

    public boolean isTry() {
        return use == Use.TRY;
    }

    public boolean isJoined() {
        return use == Use.JOINED;
    }

    public boolean isJoinedWrite() {
        return isJoined() && !operation.onlyReads();
    }

    public ClientRequest withReplyBytes(long bytes) {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                connection,
                use,
                bytes,
                formerKey,
                presence);
    }

    /**
     * The form that nodes read below feature level 18. A routed request keeps its former key, which a lane may have to
     * pass on before it has heard that the cluster has reached level 21.
     */
    public ClientRequest withoutReplyLimit() {
        return withUse(Use.PLAIN).withReplyBytes(0);
    }

    public ClientRequest explained() {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                true,
                connection,
                use,
                replyBytes,
                formerKey,
                presence);
    }

    /** A copy of this request with {@code leftMs} as its remaining timeout. */
    public ClientRequest withTimeoutMs(int leftMs) {
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                leftMs,
                id,
                explain,
                connection,
                use,
                replyBytes,
                formerKey,
                presence);
    }

    /** Whether this is a read whose reply depends only on its key and levels, and so can serve other such reads. */
    public boolean isPlainRead() {
        return operation instanceof Operation.Read && context == null && id == null && !explain;
    }
}
