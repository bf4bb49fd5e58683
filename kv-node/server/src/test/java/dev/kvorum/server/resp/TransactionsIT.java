package dev.kvorum.server.resp;

import org.junit.jupiter.api.Test;

/** What the door does with a transaction before it reaches a home. */
class TransactionsIT extends RespTalk {

    private static final String OK = "+OK\r\n";
    private static final String QUEUED = "+QUEUED\r\n";

    @Test
    void discardAndResetEndIt() {
        says("MULTI\r\nSET m 1\r\nDISCARD\r\nSET m 2", OK + QUEUED + OK + OK);
        says("MULTI\r\nSET m 3\r\nRESET\r\nGET m", OK + QUEUED + "+RESET\r\n$1\r\n2\r\n");
        says("EXEC\r\nDISCARD\r\nUNWATCH", "-ERR EXEC without MULTI\r\n-ERR DISCARD without MULTI\r\n" + OK);
        says(
                "MULTI\r\nMULTI\r\nWATCH m\r\nUNWATCH\r\nEXEC",
                OK + "-ERR MULTI calls can not be nested\r\n-ERR WATCH inside MULTI is not allowed\r\n" + QUEUED
                        + "*1\r\n" + OK);
    }

    /**
     * The refusal of a script must not say "unknown command". On that error, the Redisson client resends the script at
     * once, and for ever.
     */
    @Test
    void scriptsAreRefusedInWordsThatNoClientTakesForAnotherAdvice() {
        says("EVALSHA abc 1 k", "-ERR EVALSHA is not available: this release runs no scripts\r\n");
        says("eval \"return 1\" 0", "-ERR EVAL is not available: this release runs no scripts\r\n");
        says("SCRIPT LOAD x", "-ERR SCRIPT is not available: this release runs no scripts\r\n");
    }
}
