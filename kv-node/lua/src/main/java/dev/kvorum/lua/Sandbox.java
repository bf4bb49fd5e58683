package dev.kvorum.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Library;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Cleaner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One Lua state with its libraries and its compiled scripts. Place 1 of its stack holds the error handler. */
final class Sandbox {

    private static final int MAX_SCRIPTS = 2_000;
    private static final int MAX_TEXT_BYTES = 2 << 20;
    private static final int MAX_KEPT_KILOBYTES = 6 << 10;
    private static final int PIECE_BYTES = 256;
    private static final int GC_COUNT = 3;
    private static final int GC_SET_PAUSE = 6;
    private static final int GC_SET_SPEED = 7;

    private static final byte[] PRELUDE = NativeLibrary.resource("sandbox.lua");
    private static final String SCRIPT = "script (new function)";
    private static final Cleaner CLEANER = Cleaner.create();
    private static final ThreadLocal<@Nullable Sandbox> RUNNING = new ThreadLocal<>();
    private static final long FUNCTION =
            Api.pointerTo((_, _, _, _) -> running().functions.call());
    private static final long READER =
            Api.pointerTo((_, _, size, _) -> running().nextPiece(size));

    private record Source(String chunk, String text) {}

    private final long state = Api.NEW_STATE.call(0);
    private final Cleaner.Cleanable closing = CLEANER.register(this, closerOf(state));
    private final Meter meter;
    private final LuaStack stack;
    private final Functions functions;
    private final Json json;
    private final RedisLibrary redis;

    /** For each text, the place of its function in the registry. */
    private final Map<Source, Integer> compiled = new HashMap<>();

    /** The names of the compiled scripts that have failed. Across slots, many runs fail for a key that they lack. */
    private final Map<Integer, String> shaByPlace = new HashMap<>();

    private long textBytes;
    private MemorySegment unread = MemorySegment.NULL;
    private int errorLine;

    Sandbox(long instructionNs) {
        meter = new Meter(state, instructionNs);
        stack = new LuaStack(state, meter);
        List.of("base", "table", "string", "math", "debug").forEach(this::openLibrary);
        functions = new Functions(stack, FUNCTION);
        json = new Json(stack, functions);
        redis = new RedisLibrary(stack, functions);
        new Strings(stack).addTo(functions);
        new MessagePack(stack).addTo(functions);
        Struct.addTo(functions, stack);
        new Bits(stack).addTo(functions);
        addHostFunctions();
        runPrelude();
        // Garbage counts against a script's memory, so it is collected sooner than by default.
        Api.GC.call(state, GC_SET_PAUSE, 150);
        Api.GC.call(state, GC_SET_SPEED, 400);
    }

    private static Sandbox running() {
        return Objects.requireNonNull(RUNNING.get());
    }

    private static Runnable closerOf(long state) {
        return () -> Api.CLOSE.call(state);
    }

    private void openLibrary(String name) {
        Api.PUSH_CLOSURE.call(
                state, NativeLibrary.SYMBOLS.findOrThrow("luaopen_" + name).address(), 0);
        Api.PCALL.call(state);
    }

    private void addHostFunctions() {
        functions.add("host", "seal", () -> {
            Api.READ_ONLY.call(state, 1, 1);
            return 0;
        });
        functions.add("host", "spend", () -> {
            meter.spend(Math.max(0, stack.integer(1, 0)));
            return 0;
        });
        functions.add("host", "fail", () -> {
            throw new LuaError(stack.text(1));
        });
        functions.add("host", "locate", () -> {
            errorLine = functions.line();
            return 1;
        });
    }

    private void runPrelude() {
        RUNNING.set(this);
        if (!load("=sandbox", PRELUDE) || (int) Api.PCALL.call(state, 0, 1, 0) != 0) {
            throw new IllegalStateException(stack.text(-1));
        }
        meter.adoptRaisingHook();
    }

    /** Does work within what is left of the caller's instructions. The methods below are only called inside it. */
    <T> T metered(Caller caller, Function<Sandbox, T> work) {
        RUNNING.set(this);
        meter.begin(caller);
        try {
            json.reset();
            redis.serve(caller);
            return work.apply(this);
        } finally {
            caller.instructions(meter.end());
            redis.serve(null);
            stack.cutTo(1);
            stack.pushNil();
            stack.setAt(LuaStack.REGISTRY, Registrations.CALLBACK);
            RUNNING.set(null);
        }
    }

    /** Pushes the script as a function. */
    Answer compile(byte[] text) {
        compile(scriptOf(text), SCRIPT);
        return Answer.OK;
    }

    private static Source scriptOf(byte[] text) {
        return new Source("user_script", new String(text, ISO_8859_1));
    }

    private void compile(Source source, String what) {
        Integer place = compiled.get(source);
        if (place == null) {
            String text = source.text();
            if (text.startsWith("\033")) {
                throw new CommandError("ERR Error compiling " + what + ": bytecode is not allowed");
            }
            if (!load("@" + source.chunk(), (text.startsWith("#!") ? "-- " + text : text).getBytes(ISO_8859_1))) {
                throw new CommandError("ERR Error compiling " + what + ": " + Answers.line(stack, -1));
            }
            place = compiled.size() + 1;
            stack.setAt(LuaStack.REGISTRY, place);
            compiled.put(source, place);
            textBytes += text.length();
        }
        functions.chunk = source.chunk();
        stack.getAt(LuaStack.REGISTRY, place);
    }

    /** The name stays on the stack meanwhile, because the parser does not keep it from the collector. */
    private boolean load(String name, byte[] text) {
        try (Arena arena = Arena.ofConfined()) {
            unread = arena.allocateFrom(JAVA_BYTE, text);
            stack.push(name);
            int status = (int) Api.LOAD.call(state, READER, 0, stack.address(-1));
            Api.REPLACE.call(state, -2);
            meter.spend(0);
            return status == 0;
        }
    }

    /** Some texts take quadratic time to compile. The parser gets small pieces, and none once the time is up. */
    private long nextPiece(long sizeAddress) {
        long address = unread.address();
        long bytes = meter.isStopped() ? 0 : Math.min(PIECE_BYTES, unread.byteSize());
        Api.MEMORY.set(JAVA_LONG, sizeAddress, bytes);
        unread = unread.asSlice(bytes);
        return address;
    }

    Answer run(byte[] text, List<byte[]> keys, List<byte[]> arguments) {
        Source source = scriptOf(text);
        compile(source, SCRIPT);
        setGlobal("KEYS", keys);
        setGlobal("ARGV", arguments);
        int place = Objects.requireNonNull(compiled.get(source));
        return answer(0, () -> shaByPlace.computeIfAbsent(place, _ -> ScriptTexts.sha(text)));
    }

    /** Runs the text of a library, and keeps the function with this name until the end of the work. */
    List<Library.Member> register(String library, String wanted) {
        compile(new Source("user_function", library), "function");
        // These still hold the words of the last script, which may be another user's.
        setGlobal("KEYS", null);
        setGlobal("ARGV", null);
        var found = new Registrations(stack, wanted);
        redis.loading = found;
        if (!meter.callLimited(0)) {
            throw new CommandError("ERR Error registering functions: " + error());
        }
        redis.loading = null;
        return found.all();
    }

    Answer call(String library, String function, List<byte[]> keys, List<byte[]> arguments) {
        register(library, function);
        stack.getAt(LuaStack.REGISTRY, Registrations.CALLBACK);
        push(keys);
        push(arguments);
        return answer(2, () -> function);
    }

    private Answer answer(int arguments, Supplier<String> name) {
        errorLine = 1;
        if (meter.callLimited(arguments)) {
            meter.forgetCopies();
            return redis.answers().pop(0);
        }
        return Answer.error(error() + " script: " + name.get() + ", on @" + functions.chunk + ":" + errorLine + ".");
    }

    private String error() {
        if (stack.type(-1) == LuaStack.TABLE) {
            return stack.get(stack.top(), "err") == LuaStack.STRING ? Answers.line(stack, -1) : "ERR unknown error";
        }
        return "ERR " + (stack.isText(-1) ? Answers.line(stack, -1) : stack.typeName(-1));
    }

    private void push(List<byte[]> words) {
        stack.pushTable(words.size());
        for (int at = 0; at < words.size(); at++) {
            stack.push(words.get(at));
            stack.setAt(-2, at + 1);
        }
    }

    private void setGlobal(String name, @Nullable List<byte[]> words) {
        stack.push(name);
        if (words == null) {
            stack.pushNil();
        } else {
            push(words);
        }
        Api.READ_ONLY.call(state, LuaStack.GLOBALS, 0);
        stack.set(LuaStack.GLOBALS);
        Api.READ_ONLY.call(state, LuaStack.GLOBALS, 1);
    }

    /** Whether to replace this state: it holds too much, or a refused allocation has interrupted it at any point. */
    boolean isSpent() {
        return meter.hasRefusedMemory()
                || compiled.size() > MAX_SCRIPTS
                || textBytes > MAX_TEXT_BYTES
                || (int) Api.GC.call(state, GC_COUNT) > MAX_KEPT_KILOBYTES;
    }

    void close() {
        closing.clean();
    }
}
