package dev.kvorum.core.leader;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Words;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs scripts that are lists of commands, such as {@code LPOP,a;DEL,b}. */
final class ListedScripts implements ScriptEngine {

    static Scripts create() {
        return new Scripts(
                new ListedScripts(),
                (ScriptTexts) Proxy.newProxyInstance(
                        ScriptTexts.class.getClassLoader(), new Class<?>[] {ScriptTexts.class}, (_, _, _) -> null),
                () -> false);
    }

    @Override
    public Answer run(byte[] text, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        for (String command : new String(text, StandardCharsets.UTF_8).split(";", -1)) {
            if (caller.call(Words.of(command.split(",", -1))) instanceof Answer.Failure failure) {
                return failure;
            }
        }
        return Answer.OK;
    }

    @Override
    public void compile(byte[] text, Caller caller) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Library.Member> register(String library, Caller caller) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Answer call(String library, String function, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        throw new UnsupportedOperationException();
    }
}
