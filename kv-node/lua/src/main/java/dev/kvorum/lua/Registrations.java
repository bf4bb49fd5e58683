package dev.kvorum.lua;

import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Library.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The calls of {@code redis.register_function} in one run of a library's text. */
final class Registrations {

    /** The place of the wanted function in the registry. */
    static final int CALLBACK = 0;

    private final LuaStack stack;
    private final String wanted;
    private final Map<String, Member> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Registrations(LuaStack stack, String wanted) {
        this.stack = stack;
        this.wanted = wanted;
    }

    List<Member> all() {
        return new ArrayList<>(byName.values());
    }

    int register() {
        require(stack.top() == 1 || stack.top() == 2, "wrong number of arguments to redis.register_function");
        int at = stack.top() == 1 ? pushNamedArguments() : 1;
        require(stack.isText(at), "first argument to redis.register_function must be a string");
        require(
                stack.type(at + 1) == LuaStack.FUNCTION,
                "second argument to redis.register_function must be a function");
        require(
                stack.isAbsent(at + 2) || stack.isText(at + 2),
                "description argument given to redis.register_function must be a string");
        var function = new Member(kept(at), stack.isAbsent(at + 2) ? null : kept(at + 2), flags(at + 3));
        require(Library.isName(function.name()), Library.BAD_NAME);
        require(byName.putIfAbsent(function.name(), function) == null, "Function already exists in the library");
        if (function.name().equals(wanted)) {
            stack.copy(at + 1);
            stack.setAt(LuaStack.REGISTRY, CALLBACK);
        }
        return 0;
    }

    /** Returns the place of the first. */
    private int pushNamedArguments() {
        require(
                stack.type(1) == LuaStack.TABLE,
                "calling redis.register_function with a single argument is only applicable to Lua table"
                        + " (representing named arguments).");
        int unknown = stack.shape(1).keys();
        for (String name : List.of("function_name", "callback", "description", "flags")) {
            unknown -= stack.get(1, name) == LuaStack.NIL ? 0 : 1;
        }
        require(unknown == 0, "unknown argument given to redis.register_function");
        require(stack.isText(2), "redis.register_function must get a function name argument");
        require(stack.type(3) == LuaStack.FUNCTION, "redis.register_function must get a callback argument");
        return 2;
    }

    /** Each byte costs an instruction, so that a library keeps at most 1 MB of the heap. */
    private String kept(int at) {
        String text = stack.text(at);
        stack.meter.spend(text.length());
        return text;
    }

    private List<String> flags(int table) {
        if (stack.isAbsent(table)) {
            return List.of();
        }
        require(
                stack.type(table) == LuaStack.TABLE,
                "flags argument to redis.register_function must be a table representing function flags");
        Set<String> given = new HashSet<>();
        for (stack.pushNil(); stack.next(table); stack.pop()) {
            String flag = stack.isText(-1) ? stack.text(-1).toLowerCase(Locale.ROOT) : "";
            require(ScriptEngine.FLAGS.contains(flag), "unknown flag given");
            given.add(flag);
        }
        return ScriptEngine.FLAGS.stream().filter(given::contains).toList();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw LuaError.reply("ERR " + otherwise);
        }
    }
}
