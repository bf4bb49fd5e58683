package dev.kvorum.server.resp.tools.inquiry;

/** What a node can be asked. Each topic has a code on the link, and a time for which its answers are awaited. */
public enum Topic {
    LIST(1, 1_000),
    KILL(2, 1_000),
    UNBLOCK(3, 1_000),
    COUNTERS(4, 300),
    KEYS(5, 1_000),
    SLOW_COMMANDS(6, 1_000),
    MONITORED_COMMANDS(7, 1_000);

    final int code;
    final int waitMs;

    Topic(int code, int waitMs) {
        this.code = code;
        this.waitMs = waitMs;
    }
}
