package dev.kvorum.core.redis.table;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Durability;

/**
 * What {@code WAIT} or {@code WAITAOF} asks for.
 *
 * @param durability {@code FSYNC} for {@code WAITAOF}
 * @param wantsHome whether the home must have synced the writes
 * @param replicas not counting the home
 * @param timeoutMs 0 for no limit
 */
public record WaitOptions(Durability durability, boolean wantsHome, long replicas, long timeoutMs) {

    public static WaitOptions of(Words words) {
        if (words.is(0, "WAIT")) {
            return new WaitOptions(Durability.OS, false, words.integer(1), timeoutMs(words, 2));
        }
        words.integer(1);
        boolean wantsHome = words.integer(1, 0, 1, "ERR value is out of range, value must between 0 and 1") == 1;
        return new WaitOptions(Durability.FSYNC, wantsHome, words.count(2), timeoutMs(words, 3));
    }

    private static long timeoutMs(Words words, int at) {
        long ms = Numbers.integer(words.get(at), "ERR timeout is not an integer or out of range");
        if (ms < 0) {
            throw new CommandError("ERR timeout is negative");
        } else if (ms > Long.MAX_VALUE / 2) {
            throw new CommandError("ERR timeout is out of range");
        }
        return ms;
    }

    /** The reply. {@code homes} is 1 if the home holds the writes, and otherwise 0. */
    public Answer answer(int homes, int otherReplicas) {
        return durability == Durability.OS
                ? Answer.integer(otherReplicas)
                : Answer.array(Answer.integer(homes), Answer.integer(otherReplicas));
    }
}
