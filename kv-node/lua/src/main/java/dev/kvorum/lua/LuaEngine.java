package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.ScriptLimits;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Words;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The script engine of one thread. It touches no native code before its first script or {@link #warmUp}. */
public final class LuaEngine implements ScriptEngine {

    private static final int WARM_UP_RUNS = 200;
    private static final String WARM_UP = """
            local value = cmsgpack.unpack(cmsgpack.pack(cjson.decode(cjson.encode({a = {1.5, 'b\\n', true}}))))
            local number = struct.unpack('>i2', struct.pack('>i2', bit.band(math.random(9), 7)))
            for word in ('ab '):rep(3):gsub('(a)', '%1'):gmatch('[%a]+') do redis.call(word:match('.-b'), number) end
            for i = 1, 300 do end
            pcall(bit.bnot)
            return number > 2 and {value.a, redis.status_reply(redis.sha1hex(KEYS[1]))} or redis.call()
            """;

    private static final String WARM_UP_LIBRARY =
            "redis.register_function{function_name = 'f', callback = redis.acl_check_cmd, flags = {'no-writes'}}";

    private final long instructionNs;
    private @Nullable Sandbox sandbox;

    public LuaEngine() {
        this(ScriptLimits.UNIT_NS);
    }

    LuaEngine(long instructionNs) {
        this.instructionNs = instructionNs;
    }

    /**
     * Loads and links the native library, and runs each part a few times, so that the first script is not charged for
     * that. Blocks for about a second, so it must not run on an event loop.
     */
    public static void warmUp() {
        var engine = new LuaEngine(Long.MAX_VALUE);
        for (int run = 0; run < WARM_UP_RUNS; run++) {
            engine.run(WARM_UP.getBytes(UTF_8), List.of(new byte[1]), List.of(), new Rehearsal(run));
            engine.call(WARM_UP_LIBRARY, "f", List.of(), List.of(), new Rehearsal(run));
        }
    }

    @Override
    public void compile(byte[] text, Caller caller) {
        inSandbox(caller, open -> open.compile(text));
    }

    @Override
    public Answer run(byte[] text, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        return inSandbox(caller, open -> open.run(text, keys, arguments));
    }

    @Override
    public List<Library.Member> register(String library, Caller caller) {
        return inSandbox(caller, open -> open.register(library, ""));
    }

    @Override
    public Answer call(String library, String function, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        return inSandbox(caller, open -> open.call(library, function, keys, arguments));
    }

    /** Frees the native memory. The next script gets a new state. */
    public void close() {
        if (sandbox != null) {
            sandbox.close();
            sandbox = null;
        }
    }

    private <T> T inSandbox(Caller caller, Function<Sandbox, T> work) {
        Sandbox open = sandbox == null ? new Sandbox(instructionNs) : sandbox;
        sandbox = open;
        try {
            return open.metered(caller, work);
        } finally {
            if (open.isSpent()) {
                sandbox = null;
                open.close();
            }
        }
    }

    private record Rehearsal(long seed) implements Caller {
        @Override
        public Answer call(Words words) {
            return Answer.array(Answer.OK, Answer.ONE, Answer.NIL, Answer.bulk(words.get(0)), Answer.error("ERR"));
        }

        @Override
        public boolean allows(Words words) {
            return true;
        }

        @Override
        public long instructions(long more) {
            return 0;
        }
    }
}
