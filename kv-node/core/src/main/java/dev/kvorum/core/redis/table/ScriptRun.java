package dev.kvorum.core.redis.table;

import dev.kvorum.core.redis.Answer;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Words;
import java.util.List;

/** One run of a script on a keyspace, with the flags of its shebang. */
record ScriptRun(Keyspace keyspace, List<String> flags) implements Caller {

    @Override
    public Answer call(Words words) {
        Spec spec = flags.contains("no-writes") ? Specs.named(words.name()) : null;
        return spec == null || spec.onlyReads()
                ? keyspace.call(words)
                : Answer.error("ERR Write commands are not allowed from read-only scripts.");
    }

    @Override
    public long seed() {
        return keyspace.random(Long.MAX_VALUE);
    }

    @Override
    public long instructions(long more) {
        return keyspace.instructions(more);
    }
}
