package dev.kvorum.core.node.connection;

/** The sending side of a connection. A {@link PendingReply} writes itself into it. */
public interface Output {
    /** The bytes of written replies that the socket has yet to take. */
    long unsentBytes();

    /** Whether a written reply is still being fetched in parts. */
    boolean isStreaming();

    /** For how long the socket has taken nothing of what it was offered; -1 if it has taken all. */
    long stalledMs();

    /** Asks for {@link Connection#onReady} when the socket has taken more. */
    void awaitProgress();

    /** Replies were written, which may wait for the end of the loop's turn. */
    void afterWriting();

    void flush();

    /** Whether all written replies have been offered to the socket. */
    boolean isFlushed();

    /** Whether the socket has lately taken so much that the client may not have received it yet. */
    boolean mayBeInTransit();

    /** Behind the last reply, makes the client's library fail its unanswered commands, if there is a way to. */
    void failUnanswered();

    /** Ends the sending side behind the flushed replies. */
    void shutdown();

    /** Closes the socket behind the flushed replies, and then calls {@link Connection#onClosed}. */
    void close();

    /** Closes the socket without waiting for the client. */
    void abort();
}
