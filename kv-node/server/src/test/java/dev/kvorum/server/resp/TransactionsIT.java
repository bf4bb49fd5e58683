package dev.kvorum.server.resp;

import org.junit.jupiter.api.Test;

/** Transactions are not supported. Tests that commands sent as part of one have no effect. */
class TransactionsIT extends RespTalk {

    private static final String NOT_THERE = "MULTI is not available: this release has no transactions";
    private static final String MULTI = "-ERR " + NOT_THERE + "; send the commands without it\r\n";
    private static final String REFUSED = "-ERR not carried out: " + NOT_THERE + "\r\n";
    private static final String EXEC = "-EXECABORT Transaction discarded because " + NOT_THERE + "\r\n";

    @Test
    void nothingBetweenARefusedMultiAndItsExecIsCarriedOut() {
        says(
                "SET m 0\r\nMULTI\r\nINCR m\r\nMSET m 7\r\nPING\r\nFLY\r\nEXEC",
                "+OK\r\n" + MULTI + REFUSED.repeat(3)
                        + "-ERR unknown command 'FLY'; COMMAND LIST names those that are there\r\n" + EXEC);
        says("GET m", "$1\r\n0\r\n");
        says("INCR m", ":1\r\n");
    }

    @Test
    void discardAndResetEndItToo() {
        says("MULTI\r\nSET m 1\r\nDISCARD\r\nSET m 2", MULTI + REFUSED + "+OK\r\n+OK\r\n");
        says("MULTI\r\nSET m 3\r\nRESET\r\nGET m", MULTI + REFUSED + "+RESET\r\n$1\r\n2\r\n");
        says(
                "MULTI\r\nMULTI\r\nWATCH m\r\nUNWATCH\r\nEXEC",
                MULTI + "-ERR MULTI calls can not be nested\r\n" + "-ERR WATCH inside MULTI is not allowed\r\n"
                        + REFUSED + EXEC);
    }

    @Test
    void theRestOfATransactionAloneSaysWhatIsMissing() {
        says("EXEC", "-ERR EXEC without MULTI\r\n");
        says("DISCARD", "-ERR DISCARD without MULTI\r\n");
        says("WATCH m", "-ERR WATCH is not available: this release has no transactions\r\n");
        says("UNWATCH", "+OK\r\n");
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
