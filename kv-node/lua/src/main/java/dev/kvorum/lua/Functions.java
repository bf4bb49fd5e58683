package dev.kvorum.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.kvorum.core.redis.LimitPassed;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Java functions of one state. Lua calls them all through {@link #call}, which lets no exception out. */
final class Functions {

    private static final Logger LOG = LoggerFactory.getLogger(Functions.class);
    private static final int FIRST_UPVALUE = LuaStack.GLOBALS - 1;
    private static final int CALL_INSTRUCTIONS = 8;

    // The layout of lua_Debug.
    private static final int FRAME_BYTES = 128;
    private static final int SOURCE_AT = 32;
    private static final int LINE_AT = 40;

    private record Named(String name, IntSupplier body) {}

    /** What errors call the running text. */
    String chunk = "";

    private final LuaStack stack;
    private final long entry;
    private final List<Named> all = new ArrayList<>();
    private final MemorySegment frame = Arena.ofAuto().allocate(FRAME_BYTES, 8);
    private final MemorySegment sourceAndLine = Arena.ofAuto().allocateFrom("Sl");
    private LuaError pending = new LuaError("");

    /** The entry is a C function that leads to {@link #call}. */
    Functions(LuaStack stack, long entry) {
        this.stack = stack;
        this.entry = entry;
        add("host", "pending", this::pushPending);
    }

    /** Puts a function into a global table. Its body returns how many results it has pushed. */
    void add(String library, String name, IntSupplier body) {
        if (stack.get(LuaStack.GLOBALS, library) == LuaStack.NIL) {
            stack.pushTable(0);
            stack.push(library);
            stack.copy(-2);
            stack.set(LuaStack.GLOBALS);
        }
        stack.push(name);
        stack.push(all.size());
        Api.PUSH_CLOSURE.call(stack.state, entry, 1);
        stack.set(-3);
        stack.cutTo(0);
        all.add(new Named(name, body));
    }

    int call() {
        stack.meter.setInJava(true);
        try {
            stack.meter.spend(CALL_INSTRUCTIONS);
            Named called = all.get((int) stack.number(FIRST_UPVALUE));
            stack.function = called.name();
            // Only a registration keeps what it copies.
            if (!called.name().equals("register_function")) {
                stack.meter.forgetCopies();
            }
            return called.body().getAsInt();
        } catch (LuaError error) {
            pending = error;
            stack.meter.raiseOnReturn();
        } catch (RuntimeException | Error failure) {
            if (!stack.meter.isStopped()) {

                LOG.warn("the function {} of a script failed", stack.function, failure);
                stack.meter.stop(new LimitPassed("the node failed to run the script; see its log"));
            }
        } finally {
            stack.meter.setInJava(false);
        }
        return 0;
    }

    private int pushPending() {
        stack.meter.countAgain();
        return pending.isReply
                ? stack.pushField("err", () -> stack.push(pending.text))
                : stack.push(chunk + ":" + line() + ": " + pending.text);
    }

    /** The script's current line; 1 if a tail call has removed its frame. */
    int line() {
        for (int level = 0; level < 12 && (int) Api.GET_STACK.call(stack.state, level, frame.address()) != 0; level++) {
            Api.GET_INFO.call(stack.state, sourceAndLine.address(), frame.address());
            if (Api.MEMORY.get(JAVA_BYTE, frame.get(JAVA_LONG, SOURCE_AT)) == '@') {
                return frame.get(JAVA_INT, LINE_AT);
            }
        }
        return 1;
    }
}
