package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.List;

/** One request, whose commands all answer their last word. */
class Echo implements Caller {

    int calls;
    private long instructions;

    static List<String> lines(String resource) {
        return new String(NativeLibrary.resource(resource), UTF_8).lines().toList();
    }

    Answer run(LuaEngine engine, String script) {
        return engine.run(script.getBytes(UTF_8), List.of(), List.of(), this);
    }

    @Override
    public Answer call(Words words) {
        calls++;
        return Answer.bulk(words.all().getLast());
    }

    @Override
    public boolean allows(Words words) {
        return words.is(0, "get");
    }

    @Override
    public long seed() {
        return 7;
    }

    @Override
    public long instructions(long more) {
        instructions += more;
        return instructions;
    }

    /** Calls the function f. */
    Answer callIn(LuaEngine engine, String library) {
        return engine.call(library, "f", List.of(), List.of(), this);
    }
}
