package dev.kvorum.cli.value;

/** Takes what is read from a file or a server, in order. Its methods may block. */
public interface PairSink {

    /** Takes a pair, with the line of the file on which it begins, or 0. A large one is closed after the call. */
    void pair(long line, Pair pair);

    /** Learns of something that is left out, for which the command must fail at its end. */
    void problem(String message);

    /** Learns of something that is probably harmless. */
    void note(String message);
}
