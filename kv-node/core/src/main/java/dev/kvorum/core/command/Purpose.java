package dev.kvorum.core.command;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.resp.Words;

/** What the names of a request's commands say about the space that it needs. Each constant needs more than the last. */
public enum Purpose {
    /** Reads, removes or sets an expiry. The remaining elements may move into other pages, which is no growth. */
    REMOVES,
    /** Delivers or moves what is stored, and may add a record of that, such as a pending entry. */
    CONSUMES,
    /** A script whose first change was one of the above, and which has then added data, as job libraries do. */
    CONSUMES_AND_ADDS,
    PRODUCES;

    /** The purpose of an operation whose scripts have this one. */
    public static Purpose of(Operation operation, Purpose ofScripts) {
        return switch (operation.plain()) {
            case Operation.Read _, Operation.Delete _, Operation.Expire _ -> REMOVES;
            case Operation.Call call -> call.onlyReads() ? REMOVES : of(call.words(), ofScripts);
            case Operation.Program program ->
                program.steps().stream()
                        .map(step -> of(step.operation(), ofScripts))
                        .reduce(REMOVES, Purpose::and);
            case Operation.Participate(TransactionMessage.Prepare prepare) ->
                switch (prepare.growth().use()) {
                    case READS, SHRINKS -> REMOVES;
                    case CONSUMES -> CONSUMES;
                    case GROWS -> PRODUCES;
                };
            case Operation.Participate _ -> REMOVES;
            case Operation.Put _, Operation.Modify _, Operation.WithPrevious _ -> PRODUCES;
        };
    }

    static Purpose of(Words command, Purpose ofScripts) {
        return switch (command.name()) {
            case "DEL", "UNLINK", "GETDEL", "FLUSHDB", "FLUSHALL", "PUBLISH", "SPUBLISH" -> REMOVES;
            case WholeCommand.NAME -> REMOVES;
            case "GETEX", "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT", "PERSIST" -> REMOVES;
            case "HDEL", "HGETDEL", "HPERSIST", "SREM", "SPOP", "XTRIM", "XDEL", "XACK" -> REMOVES;
            case "LPOP", "RPOP", "LMPOP", "BLPOP", "BRPOP", "BLMPOP", "LREM", "LTRIM" -> REMOVES;
            case "ZREM", "ZREMRANGEBYRANK", "ZREMRANGEBYSCORE", "ZREMRANGEBYLEX" -> REMOVES;
            case "ZPOPMIN", "ZPOPMAX", "ZMPOP", "BZPOPMIN", "BZPOPMAX", "BZMPOP" -> REMOVES;
            case "LMOVE", "BLMOVE", "RPOPLPUSH", "BRPOPLPUSH", "SMOVE", "MOVE", "RENAME", "RENAMENX" -> CONSUMES;
            case "XREADGROUP", "XCLAIM", "XAUTOCLAIM", "XGROUP" -> CONSUMES;
            case "HGETEX", "HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT" -> CONSUMES;
            case "FUNCTION" -> command.is(1, "LOAD") ? PRODUCES : REMOVES;
            case "EVAL", "EVALSHA", "FCALL" -> ofScripts;
            default -> PRODUCES;
        };
    }

    Purpose and(Purpose other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
