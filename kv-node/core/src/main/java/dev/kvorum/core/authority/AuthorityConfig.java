package dev.kvorum.core.authority;

/**
 * Timeouts and limits for the commands that one node sends to the authority.
 *
 * @param answerWithinMs how long a client's command is retried before the client is told that no answer came
 * @param retryMs the time between two attempts to bring a command to the leader
 * @param longestPauseMs the cap of the exponential back-off between a starting node's attempts to register
 * @param mostWaiting how many commands may wait at one node, its own and those that other nodes forwarded. Each
 *     node may have three reports waiting at the leader, which must leave room for other commands
 */
public record AuthorityConfig(int answerWithinMs, int retryMs, int longestPauseMs, int mostWaiting) {

    public AuthorityConfig {
        if (retryMs < 1 || answerWithinMs < retryMs || longestPauseMs < retryMs || mostWaiting < 1) {
            throw new IllegalArgumentException("timings of the authority: retry " + retryMs + " ms, answer within "
                    + answerWithinMs + " ms, longest pause " + longestPauseMs + " ms, " + mostWaiting
                    + " waiting; use positive numbers, the first below the others");
        }
    }

    public static AuthorityConfig standard() {
        return new AuthorityConfig(5_000, 500, 10_000, 4_096);
    }
}
