package dev.kvorum.server.resp.tools.inquiry;

/** What a node can be asked. Each topic has a code on the link, and a time for which its answers are awaited. */
public enum Topic {
    LIST(1, 1_000, LateNode.ASKED_AGAIN),
    KILL(2, 1_000, LateNode.AWAITED),
    UNBLOCK(3, 1_000, LateNode.AWAITED),
    COUNTERS(4, 300, LateNode.LEFT_OUT),
    KEYS(5, 1_000, LateNode.LEFT_OUT),
    SLOW_COMMANDS(6, 1_000, LateNode.ASKED_AGAIN),
    MONITORED_COMMANDS(7, 1_000, LateNode.LEFT_OUT),
    FIND_SCRIPTS(8, 1_000, LateNode.ASKED_AGAIN),
    END_SCRIPTS(9, 1_000, LateNode.AWAITED),
    LOAD_SCRIPT(10, 1_000, LateNode.LEFT_OUT),
    LOADED_SCRIPTS(11, 1_000, LateNode.ASKED_AGAIN),
    SNAPSHOT(12, 3_000, LateNode.ASKED_AGAIN),
    FIND_REDIRECT(32, 1_000, LateNode.ASKED_AGAIN),
    INVALIDATE(33, 1_000, LateNode.LEFT_OUT),
    LIMIT_TRACKING(34, 1_000, LateNode.ASKED_AGAIN),
    CONFIGURED(35, 2_000, LateNode.LEFT_OUT);

    /** What happens to a live node that has not answered in that time. */
    enum LateNode {
        /** The result can do without it. */
        LEFT_OUT,
        /** The result would be wrong without it, but the question must not take effect twice. */
        AWAITED,
        /** It is awaited too, and gets the question again, because a link may have dropped a message. */
        ASKED_AGAIN
    }

    final int code;
    final int waitMs;
    final LateNode lateNode;

    Topic(int code, int waitMs, LateNode lateNode) {
        this.code = code;
        this.waitMs = waitMs;
        this.lateNode = lateNode;
    }

    boolean needsLiveNodes() {
        return lateNode != LateNode.LEFT_OUT;
    }
}
