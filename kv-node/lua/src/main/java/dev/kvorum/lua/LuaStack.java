package dev.kvorum.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * The stack of one Lua state, through which Java reads arguments and pushes results. Tables are read and written
 * without metamethods, so no method runs a script's code or raises a Lua error. Strings are charged by their length.
 */
final class LuaStack {

    static final int NIL = 0;
    static final int BOOLEAN = 1;
    /** A light userdata. The only one is {@code cjson.null}. */
    static final int NULL = 2;

    static final int NUMBER = 3;
    static final int STRING = 4;
    static final int TABLE = 5;
    static final int FUNCTION = 6;
    static final int REGISTRY = -10_000;
    static final int GLOBALS = -10_002;

    private static final List<String> TYPES =
            List.of("no value", "nil", "boolean", "userdata", "number", "string", "table", "function");
    private static final int BYTES_PER_INSTRUCTION = 16;

    final long state;
    final Meter meter;

    /** The name of the Java function that is running, for its errors. */
    String function = "";

    private final MemorySegment scratch = Arena.ofAuto().allocate(4096, 8);

    LuaStack(long state, Meter meter) {
        this.state = state;
        this.meter = meter;
    }

    int top() {
        return (int) Api.GET_TOP.call(state);
    }

    void cutTo(int top) {
        Api.SET_TOP.call(state, top);
    }

    void pop() {
        cutTo(-2);
    }

    /**
     * Makes room for eight more values. Lua does not check a push, so each loop or recursion that pushes calls this.
     */
    void reserve() {
        meter.spend(4);
        if ((int) Api.CHECK_STACK.call(state, 8) == 0) {
            throw new LuaError("stack overflow in '" + function + "'");
        }
    }

    int type(int at) {
        return (int) Api.TYPE.call(state, at);
    }

    String typeName(int at) {
        return TYPES.get(type(at) + 1);
    }

    boolean isAbsent(int at) {
        return type(at) <= NIL;
    }

    boolean isText(int at) {
        int type = type(at);
        return type == STRING || type == NUMBER;
    }

    boolean isTrue(int at) {
        return (int) Api.TO_BOOLEAN.call(state, at) != 0;
    }

    boolean isNumber(int at) {
        return (int) Api.IS_NUMBER.call(state, at) != 0;
    }

    double number(int at) {
        double number = Api.TO_NUMBER.callWithDouble(state, at, 0);
        if (number == 0 && !isNumber(at)) {
            throw badArgument(at, "number expected, got " + typeName(at));
        }
        return number;
    }

    int integer(int at, int otherwise) {
        return isAbsent(at) ? otherwise : (int) number(at);
    }

    /**
     * Where the string's bytes are. A number becomes a string in place, which must not happen to a key of {@link
     * #next}.
     */
    long address(int at) {
        long address = Api.TO_STRING.call(state, at, scratch.address());
        if (address == 0) {
            throw badArgument(at, "string expected, got " + typeName(at));
        }
        return address;
    }

    byte[] bytes(int at) {
        long address = address(at);
        long length = scratch.get(JAVA_LONG, 0);
        meter.spend(1 + length / BYTES_PER_INSTRUCTION);
        meter.copy(length);
        byte[] bytes = new byte[(int) length];
        MemorySegment.copy(Api.MEMORY, JAVA_BYTE, address, bytes, 0, bytes.length);
        return bytes;
    }

    String text(int at) {
        return new String(bytes(at), ISO_8859_1);
    }

    LuaError badArgument(int at, String why) {
        return new LuaError("bad argument #" + at + " to '" + function + "' (" + why + ")");
    }

    /** Ends the script if a library function is about to make a string that is too long. */
    void checkLength(long bytes) {
        meter.checkLength(bytes);
    }

    // Each push returns 1, the number of results of a function that ends with it.

    int pushNil() {
        Api.PUSH_NIL.call(state);
        return 1;
    }

    int pushBoolean(boolean value) {
        Api.PUSH_BOOLEAN.call(state, value ? 1 : 0);
        return 1;
    }

    int push(double number) {
        Api.PUSH_NUMBER.callWithDouble(state, 0, number);
        return 1;
    }

    int push(CharSequence text) {
        return push(text.toString().getBytes(ISO_8859_1));
    }

    int push(byte[] bytes) {
        meter.spend(1L + bytes.length / BYTES_PER_INSTRUCTION);
        if (bytes.length <= scratch.byteSize()) {
            return pushThrough(scratch, bytes);
        }
        try (Arena arena = Arena.ofConfined()) {
            return pushThrough(arena.allocate(bytes.length), bytes);
        }
    }

    private int pushThrough(MemorySegment buffer, byte[] bytes) {
        MemorySegment.copy(bytes, 0, buffer, JAVA_BYTE, 0, bytes.length);
        Api.PUSH_STRING.call(state, buffer.address(), bytes.length);
        return 1;
    }

    /** Pushes the table {@code {name = value}}. */
    int pushField(String name, Runnable pushValue) {
        pushTable(0);
        push(name);
        pushValue.run();
        set(-3);
        return 1;
    }

    void pushTable(int elements) {
        Api.CREATE_TABLE.call(state, elements, 0);
    }

    void copy(int at) {
        Api.PUSH_VALUE.call(state, at);
    }

    /** Pops a value and its key into a table. The key must be neither nil nor NaN, and the table must be writable. */
    void set(int table) {
        Api.SET.call(state, table);
    }

    void setAt(int table, int position) {
        Api.SET_AT.call(state, table, position);
    }

    /** Pushes a field and returns its type. The table's place must not be counted from the top. */
    int get(int table, String name) {
        push(name);
        Api.GET.call(state, table);
        return type(-1);
    }

    void getAt(int table, int position) {
        Api.GET_AT.call(state, table, position);
    }

    /** Replaces the key on top by the next key and its value; after the last, pops it and returns false. */
    boolean next(int table) {
        meter.spend(2);
        return (int) Api.NEXT.call(state, table) != 0;
    }

    /** How many keys a table has, and the highest of them; -1 for that if any is not a positive integer. */
    record Shape(int keys, long highest) {}

    Shape shape(int table) {
        int keys = 0;
        long highest = 0;
        for (pushNil(); next(table); pop()) {
            double key = highest >= 0 && type(-2) == NUMBER ? number(-2) : 0;
            highest = key >= 1 && key == Math.floor(key) ? Math.max(highest, (long) key) : -1;
            keys++;
        }
        return new Shape(keys, highest);
    }
}
