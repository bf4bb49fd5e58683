package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The functions that depend on the running request: the table {@code redis}, and random numbers. */
final class RedisLibrary {

    private static final Logger LOG = LoggerFactory.getLogger(RedisLibrary.class);
    private static final int COMMAND_INSTRUCTIONS = 30;
    private static final int MAX_LOGGED_BYTES = 1_000;

    /** Set while the text of a library runs. */
    @Nullable
    Registrations loading;

    private final LuaStack stack;
    private @Nullable Caller caller;
    private @Nullable SplittableRandom random;
    private int protocol;

    RedisLibrary(LuaStack stack, Functions functions) {
        this.stack = stack;
        functions.add("redis", "call", this::call);
        functions.add("redis", "pcall", () -> answers().push(command(Caller::call)));
        functions.add("redis", "acl_check_cmd", this::checkRights);
        functions.add("redis", "register_function", this::register);
        functions.add("redis", "error_reply", () -> reply("err", RedisLibrary::withCode));
        functions.add("redis", "status_reply", () -> reply("ok", text -> text));
        functions.add("redis", "sha1hex", this::sha1hex);
        functions.add("redis", "setresp", this::setresp);
        functions.add("redis", "log", this::log);
        functions.add("math", "random", this::random);
        functions.add("math", "randomseed", this::randomseed);
    }

    /** Forgets all of the previous script. */
    void serve(@Nullable Caller next) {
        caller = next;
        loading = null;
        random = null;
        protocol = 2;
    }

    Answers answers() {
        return new Answers(stack, protocol);
    }

    private int register() {
        if (loading == null) {
            throw LuaError.reply("ERR redis.register_function can only be called on FUNCTION LOAD command");
        }
        return loading.register();
    }

    private int call() {
        return answers().push(orRaised(command(Caller::call)));
    }

    private int checkRights() {
        return stack.pushBoolean(orRaised(command(RedisLibrary::allowed)).equals(Answer.ONE));
    }

    private static Answer allowed(Caller caller, Words words) {
        try {
            return caller.allows(words) ? Answer.ONE : Answer.ZERO;
        } catch (CommandError _) {
            return Answer.error("ERR Invalid command passed to redis.acl_check_cmd()");
        }
    }

    private static Answer orRaised(Answer answer) {
        if (answer instanceof Answer.Failure(String line)) {
            throw LuaError.reply(new String(line.getBytes(UTF_8), ISO_8859_1));
        }
        return answer;
    }

    private Answer command(BiFunction<Caller, Words, Answer> use) {
        if (loading != null) {
            throw LuaError.reply("ERR a library can call commands only from its functions");
        }
        int count = stack.top();
        stack.meter.spend(COMMAND_INSTRUCTIONS + 2L * count);
        List<byte[]> words = new ArrayList<>(count);
        for (int at = 1; at <= count; at++) {
            switch (stack.type(at)) {
                case LuaStack.STRING -> words.add(stack.bytes(at));
                case LuaStack.NUMBER ->
                    words.add(Numbers.format(stack.number(at)).getBytes(ISO_8859_1));
                default -> {
                    return Answer.error("ERR Command arguments must be strings or integers");
                }
            }
        }
        stack.cutTo(0);
        return count == 0
                ? Answer.error("ERR Please specify at least one argument for this redis lib call")
                : run(use, new Words(words, protocol));
    }

    private Answer run(BiFunction<Caller, Words, Answer> use, Words words) {
        stack.meter.stopClock();
        try {
            return use.apply(Objects.requireNonNull(caller), words);
        } catch (RuntimeException ending) {
            throw stack.meter.stop(ending);
        } finally {
            stack.meter.startClock();
        }
    }

    private int reply(String field, Function<String, String> shape) {
        if (stack.top() != 1 || stack.type(1) != LuaStack.STRING) {
            return answers().push(Answer.error("ERR wrong number or type of arguments"));
        }
        return stack.pushField(field, () -> stack.push(shape.apply(stack.text(1))));
    }

    private static String withCode(String text) {
        String line = text.startsWith("-") ? text.substring(1) : text;
        return line.contains(" ") ? line : "ERR " + line;
    }

    private int sha1hex() {
        if (stack.top() != 1) {
            throw LuaError.reply("ERR wrong number of arguments");
        }
        byte[] text = stack.isText(1) ? stack.bytes(1) : new byte[0];
        stack.meter.spend(20L + text.length / 2);
        return stack.push(ScriptTexts.sha(text));
    }

    private int setresp() {
        int wanted = stack.integer(1, 0);
        if (wanted != 2 && wanted != 3) {
            throw LuaError.reply("ERR RESP version must be 2 or 3.");
        }
        protocol = wanted;
        return 0;
    }

    /** Logs at the level DEBUG whatever the script asks for, so that no client can fill a node's log. */
    private int log() {
        if (stack.top() < 2) {
            throw LuaError.reply("ERR redis.log() requires two arguments or more.");
        }
        if (!stack.isNumber(1) || stack.number(1) < 0 || stack.number(1) > 3) {
            throw LuaError.reply("ERR Invalid log level.");
        }
        if (LOG.isDebugEnabled()) {
            var line = new StringBuilder();
            for (int at = 2; at <= stack.top() && line.length() < MAX_LOGGED_BYTES; at++) {
                line.append(' ').append(stack.isText(at) ? stack.text(at) : "");
            }
            line.setLength(Math.min(line.length(), MAX_LOGGED_BYTES));
            LOG.debug("a script logs:{}", line.toString().replaceAll("[^ -~]", "?"));
        }
        return 0;
    }

    private int random() {
        if (random == null) {
            random = new SplittableRandom(Objects.requireNonNull(caller).seed());
        }
        int count = stack.top();
        if (count == 0) {
            return stack.push(random.nextDouble());
        } else if (count > 2) {
            throw new LuaError("wrong number of arguments");
        }
        int least = count == 1 ? 1 : (int) stack.number(1);
        int most = (int) stack.number(count);
        if (least > most) {
            throw stack.badArgument(count, "interval is empty");
        }
        return stack.push((double) random.nextLong(least, most + 1L));
    }

    private int randomseed() {
        random = new SplittableRandom((long) stack.number(1));
        return 0;
    }
}
