package dev.kvorum.core.redis;

import dev.kvorum.core.resp.CommandError;

/** What a lane gives the scripts of one bucket. */
public record Scripts(ScriptEngine engine, ScriptTexts texts) {

    /** The refusal in a bucket that allows no scripts. After "unknown command", Redisson would retry for ever. */
    public static CommandError forbiddenIn(String bucket) {
        return new CommandError("ERR scripting is not available: set scripts: true for the bucket " + bucket);
    }

    public static CommandError unknown() {
        return new CommandError("NOSCRIPT No matching script. Please use EVAL.");
    }
}
