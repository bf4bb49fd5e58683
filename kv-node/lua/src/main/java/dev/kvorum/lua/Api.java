package dev.kvorum.lua;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * The functions of Lua's C API. On amd64 and arm64, up to four integers or pointers travel in registers, and a function
 * ignores those that it does not declare. So one signature serves nearly all, and only that one has to be linked and
 * compiled. A caller casts the result to {@code int} where the function returns one.
 */
@SuppressWarnings({"restricted", "ImmutableEnumChecker"}) // the node has native access, and an address never changes
enum Api {
    NEW_STATE("luaL_newstate"),
    CLOSE("lua_close"),
    LOAD("lua_load"),
    PCALL("lua_pcall"),
    GC("lua_gc"),
    GET_ALLOCATOR("lua_getallocf"),
    SET_ALLOCATOR("lua_setallocf"),
    GET_HOOK("lua_gethook"),
    SET_HOOK("lua_sethook"),
    GET_STACK("lua_getstack"),
    GET_INFO("lua_getinfo"),
    GET_TOP("lua_gettop"),
    SET_TOP("lua_settop"),
    CHECK_STACK("lua_checkstack"),
    TYPE("lua_type"),
    IS_NUMBER("lua_isnumber"),
    TO_NUMBER("lua_tonumber"),
    TO_BOOLEAN("lua_toboolean"),
    TO_STRING("lua_tolstring"),
    PUSH_NIL("lua_pushnil"),
    PUSH_NUMBER("lua_pushnumber"),
    PUSH_BOOLEAN("lua_pushboolean"),
    PUSH_STRING("lua_pushlstring"),
    PUSH_POINTER("lua_pushlightuserdata"),
    PUSH_CLOSURE("lua_pushcclosure"),
    PUSH_VALUE("lua_pushvalue"),
    REPLACE("lua_replace"),
    CREATE_TABLE("lua_createtable"),
    GET("lua_rawget"),
    SET("lua_rawset"),
    GET_AT("lua_rawgeti"),
    SET_AT("lua_rawseti"),
    NEXT("lua_next"),
    READ_ONLY("lua_enablereadonlytable");

    /** The whole address space, for reading what Lua points to. */
    static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private static final Linker LINKER = Linker.nativeLinker();
    private static final FunctionDescriptor SIGNATURE =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle INTEGERS = LINKER.downcallHandle(SIGNATURE);
    private static final MethodHandle DOUBLES =
            LINKER.downcallHandle(FunctionDescriptor.of(JAVA_DOUBLE, JAVA_LONG, JAVA_LONG, JAVA_DOUBLE));

    // The JVM adopts the locale of its environment, by which Lua would parse and print numbers, compare strings and
    // change their case. Java itself has read all that it needs of the locale when it started.
    static {
        int allCategories = System.getProperty("os.name").equals("Linux") ? 6 : 0; // LC_ALL
        invoke(
                LINKER.defaultLookup().findOrThrow("setlocale"),
                allCategories,
                Arena.global().allocateFrom("C").address(),
                0,
                0);
    }

    /** Java code that Lua calls. It must not throw. */
    interface Callback {
        long call(long first, long second, long third, long fourth);
    }

    private final MemorySegment address;

    Api(String symbol) {
        address = NativeLibrary.SYMBOLS.findOrThrow(symbol);
    }

    long call(long state) {
        return invoke(address, state, 0, 0, 0);
    }

    long call(long state, long a) {
        return invoke(address, state, a, 0, 0);
    }

    long call(long state, long a, long b) {
        return invoke(address, state, a, b, 0);
    }

    long call(long state, long a, long b, long c) {
        return invoke(address, state, a, b, c);
    }

    /** Calls a function that takes or returns a double. Doubles have registers of their own. */
    double callWithDouble(long state, long index, double number) {
        try {
            return (double) DOUBLES.invokeExact(address, state, index, number);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    static long invoke(MemorySegment function, long first, long second, long third, long fourth) {
        try {
            return (long) INTEGERS.invokeExact(function, first, second, third, fourth);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** A C function pointer that lasts as long as the process. */
    static long pointerTo(Callback callback) {
        try {
            MethodHandle call = MethodHandles.lookup().findVirtual(Callback.class, "call", SIGNATURE.toMethodType());
            return LINKER.upcallStub(call.bindTo(callback), SIGNATURE, Arena.global())
                    .address();
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError("cannot link a callback", failure);
        }
    }
}
