package dev.kvorum.core.node.connection;

/** The receiving side of a connection: the bytes that have arrived, and the parser that turns them into commands. */
public interface Input {
    /** What became of the attempt to run a command. */
    enum Attempt {
        /** A command has run, or more of one was parsed. */
        PROGRESSED,
        INCOMPLETE,
        /** The shell calls {@link Connection#onReady} when it is worth another attempt. */
        DELAYED
    }

    /** Whether the parser has seen all bytes that have arrived. */
    boolean isEmpty();

    /** Whether the parser holds the beginning of a command. */
    boolean isInCommand();

    default boolean hasCommands() {
        return !isEmpty() || isInCommand();
    }

    /** Whether bytes have left the socket, but have yet to arrive here. */
    boolean hasUndelivered();

    /** Whether commands wait for a reason of the shell, such as a rate limit. */
    boolean isDelayed();

    /** Whether they wait only for the next turn of the event loop. */
    boolean awaitsLoopTurn();

    /** Parses the next command and runs it, which hands its requests and its reply to the connection. */
    Attempt runNext();

    /** No more commands run for now. Keeps the remaining bytes, or else ends the connection. */
    void keepRest();

    void discard();

    void pause();

    void resume();
}
